---
orangefs_is_client: "{{ 'pvfs2_client' in group_names }}"
orangefs_is_server: "{{ inventory_hostname in orangefs_servers }}"
orangefs_servers: "{{ (elasticluster.groups.pvfs2_meta + elasticluster.groups.pvfs2_data) | unique }}"
orangefs_main: "{{ elasticluster.groups.pvfs2_meta | first }}" # clients fetch the configuration from this server
orangefs_clients: "{{ elasticluster.groups.pvfs2_client | intersect(ansible_play_hosts) | sort }}"
# Clients hang while any server is down, so only that server is reported.
orangefs_checks_client: >-
  {{ orangefs_is_client and not orangefs_servers | map("extract", hostvars) | map(attribute="orangefs_check", default={})
     | map(attribute="rc", default=0) | select | list }}

# The configuration maps data to servers, so it is generated once and then read back from existing servers.
orangefs_file: /etc/orangefs/elasticluster.conf
orangefs_storage: /var/lib/orangefs
orangefs_mark: /etc/orangefs/in-use # kept off the data disk, which may be lost; older clusters store it on that disk
orangefs_source: tcp://{{ orangefs_main }}:3334/orangefs
orangefs_present: >-
  {{ orangefs_servers | select('in', ansible_play_hosts) | map('extract', hostvars) | selectattr('orangefs_found', 'defined') }}
orangefs_configuration: >-
  {{ orangefs_present | map(attribute='orangefs_found.stdout') | select | first | default('') }}
orangefs_is_in_use: "{{ orangefs_present | map(attribute='orangefs_there.stdout') | select('search', '/in-use') | length > 0 }}"

# Covers both packaged and source installations.
orangefs_path: /opt/orangefs/sbin:/opt/orangefs/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
orangefs_answers: env PATH={{ orangefs_path }} pvfs2-check-server -h {{ inventory_hostname }} -f orangefs -n tcp -p 3334

# A cluster keeps the version that it was built with. The first server takes part in every resize, so new nodes get it too.
orangefs_default_version: 2.10.0
orangefs_nodes: "{{ orangefs_servers + elasticluster.groups.pvfs2_client }}"
orangefs_installed_versions: >-
  {{ orangefs_nodes | map("extract", hostvars) | map(attribute="orangefs_link.stdout", default="")
     | select("match", "(/opt/)?orangefs-[^/]+$") | map("regex_replace", "^(/opt/)?orangefs-", "") }}
orangefs_release: "{{ orangefs_version or orangefs_cluster_version }}"

# Upstream publishes no checksums. meta/checks.py lists these versions too.
orangefs_upstream: https://github.com/waltligon/orangefs
orangefs_sources:
  2.10.0: # the commit tagged v.2.10.0; the checksum is that of `git archive` and `gzip -n`, which GitHub matches
    url: "{{ orangefs_upstream }}/archive/10bccb3b8d99fb2bb52c333f99c55900f5c31736.tar.gz"
    checksum: sha256:2ff82c19d336dfff6e7773455abe188329798b91bd227fa72d1868e2c8488262
  2.10.1:
    url: "{{ orangefs_upstream }}/releases/download/2.10.1/orangefs-2.10.1.tar.gz"
    checksum: sha512:c60c9ae20b9983bb192d7d9f05b59e031b1ee098d98c760a1f01db7e33a98b1d22fb876889d07f6e6e3e500f1b95b4b0378a4fd2f024220c2366d5c7f96e4b2b
# A checksum that the user supplies refers to the release download, whose tag has one of two formats.
orangefs_urls: >-
  {{ [orangefs_sources[orangefs_release].url] if orangefs_release in orangefs_sources and not orangefs_checksum else orangefs_release_urls }}
orangefs_release_urls:
  - "{{ orangefs_upstream }}/releases/download/{{ orangefs_release }}/orangefs-{{ orangefs_release }}.tar.gz"
  - "{{ orangefs_upstream }}/releases/download/v.{{ orangefs_release }}/orangefs-{{ orangefs_release }}.tar.gz"
orangefs_build_packages:
  debian: [automake, bison, flex, gcc, libc6-dev, make, perl]
  redhat: [automake, bison, flex, gcc, make, perl]
