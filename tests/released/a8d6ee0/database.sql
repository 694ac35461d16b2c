BEGIN TRANSACTION;
CREATE TABLE elasticluster_clusters (
	name VARCHAR(200) NOT NULL, 
	uuid VARCHAR(36) NOT NULL, 
	version INTEGER NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (name)
);
INSERT INTO "elasticluster_clusters" VALUES('sql','74de9d38-4736-44cb-95a9-69f94011870e',2,'{"uuid": "74de9d38-4736-44cb-95a9-69f94011870e", "name": "sql", "template": "loop", "owner": "root@vm/d6adc4ea", "created": 1798170328.8849974, "cloud": {"type": "loopback_cloud:LoopbackCloud", "args": {"folder": "machines"}, "section": "here"}, "setup": {"type": "ansible", "args": {"groups": {"frontend": ["greeted"], "worker": ["greeted"]}, "environment_vars": {"frontend": {"place": "here"}, "worker": {"place": "here", "greeting": "hello"}}, "sudo": false, "sudo_user": "root", "playbook_path": "/tmp/tmpr76l9lrl/.elasticluster/greet.yml"}, "section": "greeting"}, "login": {"user_key_name": "elasticluster-key", "user_key_public": "", "user_key_private": "", "image_sudo": false, "image_user_sudo": "root", "proxy_command": "", "probe_timeout": 20.0}, "kinds": ["frontend", "worker"], "min_nodes": {"worker": 1}, "ssh_to": "frontend", "start_timeout": 120.0, "start_failure": "keep", "ready": false, "secrets": {}, "extra": {"availability_zone": "", "thread_pool_max_size": 10}}');
CREATE TABLE elasticluster_nodes (
	cluster VARCHAR(200) NOT NULL, 
	name VARCHAR(200) NOT NULL, 
	position INTEGER NOT NULL, 
	document TEXT NOT NULL, 
	PRIMARY KEY (cluster, name)
);
INSERT INTO "elasticluster_nodes" VALUES('sql','frontend001',0,'{"name": "frontend001", "spec": {"kind": "frontend", "image_id": "this-computer", "image_user": "root", "flavor": "as-it-is", "security_group": "", "image_userdata": "", "extra": {"max_sessions": 10}}, "state": "reachable", "instance_id": "sql-frontend001-a168e572", "batch": "971724b4-9732-4d4e-a435-6fc02cce9aec", "public_ip": "127.0.0.1", "private_ip": null, "ssh_port": 56027, "host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIIluo9U7J7i1M2efPWQOeorNUdDKdqNRFnoy+gOpWrDO"], "failure": null}');
INSERT INTO "elasticluster_nodes" VALUES('sql','worker001',1,'{"name": "worker001", "spec": {"kind": "worker", "image_id": "this-computer", "image_user": "root", "flavor": "as-it-is", "security_group": "", "image_userdata": "", "extra": {"max_sessions": 5}}, "state": "reachable", "instance_id": "sql-worker001-e7cc91be", "batch": "255a3982-73a0-4598-8f12-06acdcdd0327", "public_ip": "127.0.0.1", "private_ip": null, "ssh_port": 42771, "host_keys": ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIKjDhrtWj1ry0poTat3qs3DmKkmZlT/HZpPezHSogOsz"], "failure": null}');
CREATE TABLE elasticluster_schema (
	version INTEGER NOT NULL
);
INSERT INTO "elasticluster_schema" VALUES(1);
COMMIT;
