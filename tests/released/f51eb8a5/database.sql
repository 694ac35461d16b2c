BEGIN TRANSACTION;
CREATE TABLE elasticluster_clusters (
	name VARCHAR(200) NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	version INTEGER NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (name)
);
INSERT INTO "elasticluster_clusters" VALUES('sql','6ceada4a-fe4f-44a7-a7cf-ef553b440c69',8,'{"uuid": "6ceada4a-fe4f-44a7-a7cf-ef553b440c69", "name": "sql", "template": "loop", "owner": "root@vm/21ca0043", "created": 1798890210.2594454, "cloud": {"type": "loopback_cloud:LoopbackCloud", "args": {"folder": "machines"}, "section": "here"}, "setup": {"type": "ansible", "args": {"groups": {"frontend": ["greeted"], "worker": ["greeted"]}, "environment_vars": {"frontend": {"place": "here"}, "worker": {"place": "here", "greeting": "hello"}}, "sudo": false, "sudo_user": "root", "playbook_path": "/tmp/tmp4zjbfwo2/.elasticluster/greet.yml"}, "section": "greeting"}, "login": {"user_key_name": "elasticluster-key", "user_key_public": "", "user_key_private": "", "image_sudo": false, "image_user_sudo": "root", "proxy_command": "", "probe_timeout": 20.0}, "kinds": ["frontend", "worker"], "min_nodes": {"worker": 1}, "ssh_to": "frontend", "start_timeout": 120.0, "start_failure": "keep", "ready": false, "secrets": {}, "extra": {}, "elastic": {}, "limits": {"lifetime": null, "pause_when_idle": null, "budget": null, "hourly_costs": {}, "default_idle": false}, "timers": {"expires": null, "term": null, "template_lifetime": null, "budget_deadline": null, "coordinator": "", "installed": []}, "ledger": {"prices": {}, "meters": {}, "spent": 0.0, "incomplete": false, "upper_bound": false, "uptime": {"began": 1798890210.3553991, "since": {"worker001": 1798890210.3553991, "frontend001": 1798890210.3553991}, "seconds": 0.0, "incomplete": false, "upper_bound": false, "assumed": 0.0, "settled": 0.0}, "assumed": 0.0, "uncharged": 0.0}, "cloud_account": "", "home_server": null, "volumes": [], "adopted": false, "bake": false, "pending_edits": [], "former_groups": {}, "former_users": {}, "autoscale_history": {}, "paused_by": "", "undelivered_limits": [], "unconfirmed_intervals": [], "runs": [], "open_ports": null, "node_storage": {}, "autoscaler": null, "stored_on": "", "notify_url": null, "overrides": {}}');
CREATE TABLE elasticluster_nodes (
	cluster VARCHAR(200) NOT NULL, 
	name VARCHAR(200) NOT NULL, 
	position INTEGER NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (cluster, name)
);
INSERT INTO "elasticluster_nodes" VALUES('sql','frontend001',0,'{"name": "frontend001", "spec": {"kind": "frontend", "image_id": "this-computer", "image_user": "root", "flavor": "as-it-is", "security_group": "", "image_userdata": "", "extra": {"max_sessions": 10}, "host": "", "volume_zone": ""}, "state": "reachable", "instance_id": "sql-frontend001-e683d67a", "batch": "2216d3e0-d422-4f43-aa23-523d3126393d", "public_ip": "127.0.0.1", "private_ip": null, "ssh_port": 56519, "host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHBoU3rrcSZxdudYOXB5jNip2UlvO8El+yBsUtXLN3yV"], "failure": null, "market": "", "pending_uploads": "", "unsaved_paths": []}');
INSERT INTO "elasticluster_nodes" VALUES('sql','worker001',1,'{"name": "worker001", "spec": {"kind": "worker", "image_id": "this-computer", "image_user": "root", "flavor": "as-it-is", "security_group": "", "image_userdata": "", "extra": {"max_sessions": 5}, "host": "", "volume_zone": ""}, "state": "reachable", "instance_id": "sql-worker001-3df9349d", "batch": "c5b8e3aa-e6c9-4fea-9827-e77ca0f40135", "public_ip": "127.0.0.1", "private_ip": null, "ssh_port": 52575, "host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIKG0rAqGc0RYWxW697EMY8jij8o4UU2M7M1nZt0FLJCw"], "failure": null, "market": "", "pending_uploads": "", "unsaved_paths": []}');
CREATE TABLE elasticluster_schema (
	version INTEGER NOT NULL
);
INSERT INTO "elasticluster_schema" VALUES(1);
COMMIT;
