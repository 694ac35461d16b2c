records = elasticluster.PickleRepository("storage")
clusters = records.get_all()
cluster = records.get("genomics")
