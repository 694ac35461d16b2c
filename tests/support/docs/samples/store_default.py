records = elasticluster.ClusterRepository("storage")
cluster = elasticluster.Cluster("genomics", cloud, ansible, *key_pair, repository=records)
cluster.start()
