---
elasticluster_holds_service: elasticluster-holds-{{ elasticluster_holds_scheduler }}
elasticluster_holds_program: /var/lib/elasticluster-holds/{{ elasticluster_holds_scheduler }}.py
