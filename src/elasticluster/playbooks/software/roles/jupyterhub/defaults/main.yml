---
jupyterhub_packages: []
jupyterhub_index_url: ""
jupyterhub_default_kernel: hub
jupyterhub_idle_minutes: 0
jupyterhub_teachers: []
jupyterhub_profiles: {}
jupyterhub_oidc_issuer: ""
jupyterhub_oidc_client_id: ""
jupyterhub_oidc_client_secret: ""
jupyterhub_oidc_trust_email: false
jupyterhub_https: false
jupyterhub_https_port: 443
jupyterhub_domain: ""
jupyterhub_acme_directory: https://acme-v02.api.letsencrypt.org/directory
jupyterhub_acme_email: ""
jupyterhub_certificate: ""
jupyterhub_key_file: ""
