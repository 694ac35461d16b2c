import elasticluster

cloud = elasticluster.BotoCloudProvider("ENDPOINT/services/Cloud", "lab-east", "lab-id", "lab-secret")
ansible = elasticluster.AnsibleSetupProvider({"frontend": ["slurm_master"], "compute": ["slurm_clients"]})
key_pair = ("lab-key", "~/keys/lab.pub", "~/keys/lab")
node_settings = ("ami-00001ab5", "scientist", "m1.tiny", "lab-open")

cluster = elasticluster.Cluster("genomics", cloud, ansible, *key_pair)
cluster.add_node("frontend", *node_settings)
cluster.add_nodes("compute", 2, *node_settings)
cluster.start()
cluster.setup()
