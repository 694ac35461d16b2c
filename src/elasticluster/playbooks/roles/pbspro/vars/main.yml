---
pbspro_master: "{{ elasticluster.groups.pbspro_master | first | default('') }}"
pbspro_is_master: "{{ 'pbspro_master' in group_names }}"
pbspro_is_worker: "{{ 'pbspro_worker' in group_names }}"
pbspro_is_client: "{{ 'pbspro_client' in group_names }}"
pbspro_has_lost_master: >- # searching long lists is slow, so compare their lengths first
  {{ ansible_play_hosts | length < ansible_play_hosts_all | length
     and pbspro_master not in ansible_play_hosts and pbspro_master in ansible_play_hosts_all }}
pbspro_shared_home: "{{ common_shared_home | default(elasticluster.shared_home) }}"
pbspro_home: /var/spool/pbs
# OpenPBS identifies nodes by reverse DNS, and a container engine's DNS does not return their hostnames.
pbspro_needs_resolver: "{{ elasticluster.resolver == 'provider' }}"
pbspro_job_ids: # the input of the role elasticluster_job_ids
  name: pbspro
  controller: "{{ pbspro_master }}"
  started: test -e {{ pbspro_home }}/datastore/PG_VERSION
  query: ls -r {{ pbspro_home }}/server_priv/accounting/* | xargs tac | grep -a -m 1 -o ';Q;[0-9]*'
  maximum: "{{ pbspro_conf.max_job_sequence_id | default(9999999) }}"

pbspro_supplied: # the input of common's supplied.yml
  name: pbs
  packages: "{{ pbspro_packages }}"
  programs: "{{ ['qstat'] + (['pbs_server'] if pbspro_is_master else []) + (['pbs_mom'] if pbspro_is_worker else []) }}"
  path: /opt/pbs/bin:/opt/pbs/sbin
  nodes: "{{ elasticluster.groups.pbspro_master + elasticluster.groups.pbspro_worker + elasticluster.groups.pbspro_client }}"

# Runtime dependencies. OpenPBS loads libmunge by a name that only the development package provides, and locates
# PostgreSQL with pg_config from libpq-dev.
pbspro_needs:
  debian: "{{ ['munge', 'libmunge-dev', 'procps'] + (['postgresql', 'libpq-dev', 'libical-dev'] if pbspro_is_master else []) }}"
  redhat: "{{ ['munge', 'munge-devel', 'procps-ng'] + (['postgresql-server', 'postgresql-contrib', 'libpq-devel'] if pbspro_is_master else []) }}"
pbspro_libraries: [libedit2, libexpat1, libhwloc15] # for a copied release, which declares no dependencies
