---
conda_micromamba: &hub {groups: [jupyterhub]}
conda_mirror: *hub
jupyterhub_acme_*: {groups: [jupyterhub], requires: [jupyterhub_https, jupyterhub_domain], unless: [jupyterhub_certificate]}
jupyterhub_auto_update: &https {groups: [jupyterhub], requires: [jupyterhub_https]}
jupyterhub_certificate: *https
jupyterhub_domain: *https
jupyterhub_https: *hub
jupyterhub_https_port: *https
jupyterhub_idle_minutes: *hub
jupyterhub_key_file: *https
jupyterhub_oidc_issuer: *hub
jupyterhub_oidc_*: {groups: [jupyterhub], requires: [jupyterhub_oidc_issuer]}
jupyterhub_profiles: *hub
jupyterhub_teacher_visits: *hub
jupyterhub_teachers: *hub
