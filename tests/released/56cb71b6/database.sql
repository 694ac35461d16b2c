BEGIN TRANSACTION;
CREATE TABLE elasticluster_clusters (
	name VARCHAR(200) NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	version INTEGER NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (name)
);
INSERT INTO "elasticluster_clusters" VALUES('sql','74321849-e5dc-4cc6-92cf-6c2477ec11a9',10,'{"uuid": "74321849-e5dc-4cc6-92cf-6c2477ec11a9", "name": "sql", "template": "loop", "owner": "root@vm/adf471fb", "created": 1799414211.1653068, "cloud": {"type": "loopback_cloud:LoopbackCloud", "args": {"folder": "machines"}, "section": "here"}, "setup": {"type": "ansible", "args": {"groups": {"frontend": ["greeted"], "worker": ["greeted"]}, "environment_vars": {"frontend": {"place": "here"}, "worker": {"place": "here", "greeting": "hello"}}, "sudo": false, "sudo_user": "root", "playbook_path": "/tmp/tmp4qc60to7/.elasticluster/greet.yml"}, "section": "greeting"}, "login": {"user_key_name": "elasticluster-key", "user_key_public": "", "user_key_private": "", "image_sudo": false, "image_user_sudo": "root", "proxy_command": "", "probe_timeout": 20.0}, "kinds": ["frontend", "worker"], "min_nodes": {"worker": 1}, "ssh_to": "frontend", "start_timeout": 120.0, "start_failure": "keep", "ready": false, "secrets": {}, "extra": {}, "elastic": {}, "limits": {"lifetime": null, "pause_when_idle": null, "budget": null, "hourly_costs": {}, "default_idle": false, "idle_mode": ""}, "timers": {"expires": null, "term": null, "template_lifetime": null, "budget_deadline": null, "coordinator": "", "installed": []}, "ledger": {"prices": {}, "meters": {}, "spent": 0.0, "incomplete": false, "upper_bound": false, "uptime": {"began": 1799414211.3156033, "since": {"frontend001": 1799414211.3156033, "worker001": 1799414211.3156033}, "seconds": 0.0, "incomplete": false, "upper_bound": false, "assumed": 0.0, "settled": 0.0, "ended": {}}, "assumed": 0.0, "uncharged": 0.0}, "cloud_account": "", "home_server": null, "volumes": [], "adopted": false, "bake": false, "pending_edits": [], "former_groups": {}, "former_users": {}, "autoscale_history": {}, "paused_by": "", "undelivered_limits": [], "unconfirmed_intervals": [], "runs": [], "kept_runs": [], "open_ports": null, "node_storage": {}, "autoscaler": null, "stored_on": "", "notify_url": null, "overrides": {}, "has_worked": false, "waiting_edit": null, "fallback": null, "backup": null, "pause_backup": null, "bake_workers": false, "image_builds": {}, "kept_files": null, "config_files": ["~/.elasticluster/config"], "template_counts": {"frontend": 1, "worker": 2}, "rosters": []}');
CREATE TABLE elasticluster_nodes (
	cluster VARCHAR(200) NOT NULL, 
	name VARCHAR(200) NOT NULL, 
	position INTEGER NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (cluster, name)
);
INSERT INTO "elasticluster_nodes" VALUES('sql','frontend001',0,'{"name": "frontend001", "spec": {"kind": "frontend", "image_id": "this-computer", "image_user": "root", "flavor": "as-it-is", "security_group": "", "image_userdata": "", "extra": {"max_sessions": 10}, "host": "", "volume_zone": ""}, "state": "reachable", "instance_id": "sql-frontend001-97561d12", "batch": "b2ad7a28-97b0-41b9-bb04-345fc3b8ba61", "public_ip": "127.0.0.1", "private_ip": null, "ssh_port": 51877, "host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAZP+S+T9a9u54ctHqvVO9G8GVDgSzvwPdJWH0qArXAD"], "failure": null, "market": "", "pending_uploads": "", "reported_uploads": "", "uploads_checked": 0.0, "unsaved_paths": []}');
INSERT INTO "elasticluster_nodes" VALUES('sql','worker001',1,'{"name": "worker001", "spec": {"kind": "worker", "image_id": "this-computer", "image_user": "root", "flavor": "as-it-is", "security_group": "", "image_userdata": "", "extra": {"max_sessions": 5}, "host": "", "volume_zone": ""}, "state": "reachable", "instance_id": "sql-worker001-80c24a3a", "batch": "332f6806-317d-4792-9e86-0bfc4f8ed44b", "public_ip": "127.0.0.1", "private_ip": null, "ssh_port": 57093, "host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIBgxnEzKucxDTNM/kKWgejlTPpdoD/iZv16FkIum6OT8"], "failure": null, "market": "", "pending_uploads": "", "reported_uploads": "", "uploads_checked": 0.0, "unsaved_paths": []}');
CREATE TABLE elasticluster_schema (
	version INTEGER NOT NULL
);
INSERT INTO "elasticluster_schema" VALUES(1);
COMMIT;
