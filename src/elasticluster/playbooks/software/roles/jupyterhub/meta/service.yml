---
class: software
groups:
  jupyterhub:
    nodes: 1+
    footprint_if:
      jupyterhub_https:
        services: [jupyterhub-https.service]
        files: [/etc/systemd/system/jupyterhub-https.service]
        data: [/var/lib/jupyterhub-https, /var/lib/private/jupyterhub-https]
answers: jupyterhub
pages:
  jupyterhub: {group: jupyterhub, port: 8000, path: /hub/, loopback: true}
memory_mb: 1000
releases: {debian: 12, ubuntu: '22.04', rhel: 9}
footprint:
  services: [jupyterhub.service]
  files: [/etc/jupyterhub, /etc/systemd/system/jupyterhub.service]
  data: [/var/lib/jupyterhub]
formats:
  jupyterhub_index_url: url
  jupyterhub_packages: requirements
