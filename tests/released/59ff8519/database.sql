BEGIN TRANSACTION;
CREATE TABLE elasticluster_clusters (
	name VARCHAR(200) NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	version INTEGER NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (name)
);
INSERT INTO "elasticluster_clusters" VALUES('sql','69d006fb-9340-40b6-96dd-72c979d9db6b',5,'{"uuid": "69d006fb-9340-40b6-96dd-72c979d9db6b", "name": "sql", "template": "loop", "owner": "root@vm/98ce608c", "created": 1798504922.8222883, "cloud": {"type": "loopback_cloud:LoopbackCloud", "args": {"folder": "machines"}, "section": "here"}, "setup": {"type": "ansible", "args": {"groups": {"frontend": ["greeted"], "worker": ["greeted"]}, "environment_vars": {"frontend": {"place": "here"}, "worker": {"place": "here", "greeting": "hello"}}, "sudo": false, "sudo_user": "root", "playbook_path": "/tmp/tmpcnqwm6vc/.elasticluster/greet.yml"}, "section": "greeting"}, "login": {"user_key_name": "elasticluster-key", "user_key_public": "", "user_key_private": "", "image_sudo": false, "image_user_sudo": "root", "proxy_command": "", "probe_timeout": 20.0}, "kinds": ["frontend", "worker"], "min_nodes": {"worker": 1}, "ssh_to": "frontend", "start_timeout": 120.0, "start_failure": "keep", "ready": false, "secrets": {}, "extra": {}, "elastic": {}, "limits": {"lifetime": null, "pause_when_idle": null, "budget": null, "hourly_costs": {}}, "timers": {"expires": null, "term": null, "template_lifetime": null, "budget_deadline": null, "coordinator": "", "installed": []}, "ledger": {"prices": {}, "meters": {}, "spent": 0.0, "incomplete": false, "upper_bound": false, "uptime": {"began": 1798504922.9171293, "since": {"worker001": 1798504922.9171293, "frontend001": 1798504922.9171293}, "seconds": 0.0, "incomplete": false, "upper_bound": false}}, "cloud_account": "", "home_server": null, "volumes": [], "adopted": false, "bake": false, "pending_edits": [], "former_groups": {}, "former_users": {}, "autoscale_history": {}, "paused_by": "", "undelivered_limits": [], "unconfirmed_intervals": [], "runs": [], "open_ports": null, "node_storage": {}, "autoscaler": null, "stored_on": ""}');
CREATE TABLE elasticluster_nodes (
	cluster VARCHAR(200) NOT NULL, 
	name VARCHAR(200) NOT NULL, 
	position INTEGER NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (cluster, name)
);
INSERT INTO "elasticluster_nodes" VALUES('sql','frontend001',0,'{"name": "frontend001", "spec": {"kind": "frontend", "image_id": "this-computer", "image_user": "root", "flavor": "as-it-is", "security_group": "", "image_userdata": "", "extra": {"max_sessions": 10}, "host": "", "volume_zone": ""}, "state": "reachable", "instance_id": "sql-frontend001-ca6f0aec", "batch": "b8e3f9e8-4b9e-44fb-9627-bc7b90f522f9", "public_ip": "127.0.0.1", "private_ip": null, "ssh_port": 47793, "host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBna/uhG7T9Mhv9QN5BfNqXoer7sJ1hM9hwWz4V84n5w"], "failure": null, "market": ""}');
INSERT INTO "elasticluster_nodes" VALUES('sql','worker001',1,'{"name": "worker001", "spec": {"kind": "worker", "image_id": "this-computer", "image_user": "root", "flavor": "as-it-is", "security_group": "", "image_userdata": "", "extra": {"max_sessions": 5}, "host": "", "volume_zone": ""}, "state": "reachable", "instance_id": "sql-worker001-20cd88d0", "batch": "5674bac7-8213-44c8-9a41-31c53417e82c", "public_ip": "127.0.0.1", "private_ip": null, "ssh_port": 44941, "host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAINikYpaDPjfJyXC/fbXiqXM9qTHuC2JQhBQznoH78psX"], "failure": null, "market": ""}');
CREATE TABLE elasticluster_schema (
	version INTEGER NOT NULL
);
INSERT INTO "elasticluster_schema" VALUES(1);
COMMIT;
