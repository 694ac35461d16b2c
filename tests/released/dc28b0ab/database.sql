BEGIN TRANSACTION;
CREATE TABLE elasticluster_clusters (
	name VARCHAR(200) NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	version INTEGER NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (name)
);
INSERT INTO "elasticluster_clusters" VALUES('sql','ec38d548-af14-4a89-807e-8554f88fdb0d',3,'{"uuid": "ec38d548-af14-4a89-807e-8554f88fdb0d", "name": "sql", "template": "loop", "owner": "root@vm/d4a06a02", "created": 1798325193.5582013, "cloud": {"type": "loopback_cloud:LoopbackCloud", "args": {"folder": "machines"}, "section": "here"}, "setup": {"type": "ansible", "args": {"groups": {"frontend": ["greeted"], "worker": ["greeted"]}, "environment_vars": {"frontend": {"place": "here"}, "worker": {"place": "here", "greeting": "hello"}}, "sudo": false, "sudo_user": "root", "playbook_path": "/tmp/tmputir2jgl/.elasticluster/greet.yml"}, "section": "greeting"}, "login": {"user_key_name": "elasticluster-key", "user_key_public": "", "user_key_private": "", "image_sudo": false, "image_user_sudo": "root", "proxy_command": "", "probe_timeout": 20.0}, "kinds": ["frontend", "worker"], "min_nodes": {"worker": 1}, "ssh_to": "frontend", "start_timeout": 120.0, "start_failure": "keep", "ready": false, "secrets": {}, "extra": {}, "elastic": {}, "limits": {"lifetime": null, "pause_when_idle": null, "budget": null, "hourly_costs": {}}, "timers": {"expires": null, "term": null, "template_lifetime": null, "budget_deadline": null, "coordinator": "", "installed": []}, "ledger": {"prices": {}, "meters": {}, "spent": 0.0, "incomplete": false, "upper_bound": false}}');
CREATE TABLE elasticluster_nodes (
	cluster VARCHAR(200) NOT NULL, 
	name VARCHAR(200) NOT NULL, 
	position INTEGER NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (cluster, name)
);
INSERT INTO "elasticluster_nodes" VALUES('sql','frontend001',0,'{"name": "frontend001", "spec": {"kind": "frontend", "image_id": "this-computer", "image_user": "root", "flavor": "as-it-is", "security_group": "", "image_userdata": "", "extra": {"max_sessions": 10}}, "state": "reachable", "instance_id": "sql-frontend001-7e32dc22", "batch": "81abb1db-eb27-4de8-b9fa-6eec1a9e854d", "public_ip": "127.0.0.1", "private_ip": null, "ssh_port": 38001, "host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOjSYj7BIrLafG59q5amJlHpRqrmYDeCNRv+nL79rTTF"], "failure": null}');
INSERT INTO "elasticluster_nodes" VALUES('sql','worker001',1,'{"name": "worker001", "spec": {"kind": "worker", "image_id": "this-computer", "image_user": "root", "flavor": "as-it-is", "security_group": "", "image_userdata": "", "extra": {"max_sessions": 5}}, "state": "reachable", "instance_id": "sql-worker001-0be27ae9", "batch": "99cef7be-6ba7-4e04-ac9d-36111d7021c3", "public_ip": "127.0.0.1", "private_ip": null, "ssh_port": 37727, "host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIKkGXYw6kHPKCA5mqmtRRzEv1xRrmVhgyXjbC6g7z+2M"], "failure": null}');
CREATE TABLE elasticluster_schema (
	version INTEGER NOT NULL
);
INSERT INTO "elasticluster_schema" VALUES(1);
COMMIT;
