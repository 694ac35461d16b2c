"""A program as `docs/python.md` taught to write them; what it prints is in `program.txt`."""

import getpass
import logging
import os

import elasticluster
from elasticluster import AnsibleSetupProvider, Cluster, JsonRepository, NodeNamingPolicy
from elasticluster.archives import export_cluster, import_cluster
from elasticluster.conf import ConfigReader, ConfigValidator, Configurator, make_creator
from elasticluster.exceptions import ClusterConflict, ConfigurationError, ElastiClusterError
from loopback_cloud import LoopbackCloud

logging.basicConfig()
elasticluster.log.setLevel(logging.ERROR)

groups = {"frontend": ["greeted"], "compute": ["greeted"]}
cluster = Cluster(
    "my-cluster",
    cloud_provider=LoopbackCloud("machines"),
    setup_provider=AnsibleSetupProvider(
        groups, playbook_path=".elasticluster/greet.yml", environment_vars={"compute": {"place": "there"}}
    ),
    repository=JsonRepository("clusters"),
    start_timeout=120,
    ssh_probe_timeout=20,
    start_failure="stop",
    project="physics",
)
user = getpass.getuser()
cluster.add_node("frontend", "any", user, "small", "default")
cluster.add_nodes("compute", 2, "any", user, "small", "default", max_sessions=5)
cluster.start(min_nodes={"compute": 1})
print(cluster.setup(extra_args=["-e", "greeting=hi"]), cluster.report.verdict)

for node in cluster.get_all_nodes():
    print(node.name, node.kind, node.connection_ip(), bool(node.instance_id), node.is_alive())
node = cluster.nodes["compute"][1]
print(node["name"], node.get("max_sessions"), "kind" in node, sorted(dict(node)) == sorted(node.keys()))
print(cluster["project"], sorted(cluster.to_dict(omit=("nodes", "extra"))))

frontend = cluster.get_ssh_to_node()
ssh = frontend.connect()
_, output, _ = ssh.exec_command("echo hello")
print(output.read().decode().strip())
ssh.close()

cluster.remove_node(node, stop=True)
same = JsonRepository("clusters").get("my-cluster")
print([node.name for node in same.nodes["compute"]], os.path.basename(same.storage_file))
same.update()
same.stop(force=False, wait=True)
print(JsonRepository("clusters").get_all(), os.listdir("machines"))

creator = make_creator("~/.elasticluster/config")
for template in creator.list_templates():
    print(template.name, template.cloud, dict(template.counts))
night = creator.create_cluster("loop", name="night-run")
night.start()
print([node.name for node in creator.load_cluster("night-run").get_all_nodes()])
export_cluster(creator, "night-run", path="night.zip", keys=False, overwrite=True)
try:
    import_cluster(creator, "night.zip", name="day")
except ClusterConflict as error:
    print(error.message)
night.stop()

try:
    creator.create_cluster("lop")
except ConfigurationError as error:
    print(isinstance(error, ElastiClusterError), error.hint, error.exit_code)

with open("good", "w") as good, open(".elasticluster/config") as file:
    good.write(file.read().replace("[cluster/half]\ncloud=here\n", "").replace("greet.yml", "~/.elasticluster/greet.yml"))
conf = ConfigReader("good").read_config()
ConfigValidator(conf).validate()
print(conf["loop"]["cluster"]["worker_nodes"], Configurator(conf, "storage").create_cluster("loop"))

names = NodeNamingPolicy()
print([names.new("compute") for _ in range(2)])
names.free("compute", "compute001")
print(names.new("compute"))
