records = elasticluster.ClusterRepository("storage")
clusters = records.get_all()
cluster = records.get("genomics")
