---
ganglia_master: "{{ elasticluster.groups.ganglia_master | first }}"
ganglia_is_master: "{{ 'ganglia_master' in group_names }}"
ganglia_is_new: "{{ 'elasticluster_set_up' not in group_names }}"
ganglia_members: "{{ (elasticluster.groups.ganglia_monitor + elasticluster.groups.ganglia_master) | unique }}"
ganglia_staying: "{{ elasticluster.members.ganglia_monitor + elasticluster.members.ganglia_master }}" # includes nodes that are down
ganglia_history: /var/lib/ganglia/rrds/{{ elasticluster.name }}
ganglia_monitor_unit: /etc/systemd/system/{{ ganglia_software.monitor }}.service.d/elasticluster.conf

# Distribution-specific package names, services and paths.
ganglia_software: "{{ ganglia_software_by_family[common_system.family] }}"
ganglia_software_by_family:
  debian:
    packages: [ganglia-monitor]
    packages_of_master: [gmetad, ganglia-webfrontend]
    monitor: ganglia-monitor
    web_server: apache2
    web_user: www-data
    web_configuration: /etc/apache2/conf-enabled/ganglia-nodes.conf
    pages: /usr/share/ganglia-webfrontend
  redhat:
    packages: [ganglia-gmond]
    packages_of_master: [ganglia-gmetad, ganglia-web]
    monitor: gmond
    web_server: httpd
    web_user: apache
    web_configuration: /etc/httpd/conf.d/ganglia-nodes.conf
    pages: /usr/share/ganglia
