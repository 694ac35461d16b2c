---
argument_specs:
  main:
    short_description: JupyterLab for several users
    options:
      jupyterhub_packages:
        type: list
        elements: str
        default: []
        description: Python packages for the default kernel, JupyterLab and the C(jupyterhub_worker) nodes, such as C(numpy).
      jupyterhub_index_url:
        type: str
        default: ""
        description:
          - URL of the Python package index.
          - By default PyPI.
      jupyterhub_default_kernel:
        type: str
        choices: [hub, conda]
        default: hub
        description: Which Python the default kernel and the users' shells get. C(conda) needs that group, with the package C(ipykernel).
      jupyterhub_idle_minutes:
        type: int
        default: 0
        description: Minutes after which an idle notebook server stops, or 0 for never.
      jupyterhub_teachers:
        type: list
        elements: str
        default: []
        description: Users without C(sudo) who may list, start and stop the guests' notebook servers, by name or by their address in the roster.
      jupyterhub_teacher_visits:
        type: bool
        default: false
        description: Whether teachers may open the students' servers, where a student's page runs with the teacher's rights.
      jupyterhub_profiles:
        type: dict
        default: {}
        description: >-
          Slurm options by name, such as C({gpu: --gres=gpu:1 --time=2:00:00}). A user who picks one gets their notebook server as a job.
      jupyterhub_oidc_issuer:
        type: str
        default: ""
        description: Issuer URL of the OpenID Connect provider through which the people on the roster log in.
      jupyterhub_oidc_client_id:
        type: str
        default: ""
        description: The client ID that the provider has assigned to the hub.
      jupyterhub_oidc_client_secret:
        type: str
        no_log: true # the default is omitted because Ansible would print it
        description:
          - The secret of that client.
          - By default empty.
      jupyterhub_oidc_trust_email:
        type: bool
        default: false
        description: Whether to accept an address for which the provider sends no C(email_verified) claim.
      jupyterhub_oidc_allow_unverified:
        type: bool
        default: false
        description: Whether to accept an address even if that claim is false. This is safe only if users cannot choose their address.
      jupyterhub_https:
        type: bool
        default: false
        description: Whether to serve the hub over HTTPS on all addresses. On clouds and Docker, C(open_ports) must list the port too.
      jupyterhub_https_port:
        type: int
        default: 443
        description: The HTTPS port. An ACME server connects only to port 443.
      jupyterhub_auto_update:
        type: bool
        default: true
        description: Whether a hub with HTTPS upgrades itself, its proxy and Caddy every week, while nobody uses it.
      jupyterhub_domain:
        type: str
        default: ""
        description:
          - The hub's DNS name. Unless you supply a certificate, one is obtained and renewed by ACME, which accepts the authority's terms.
          - By default the hub has a self-signed certificate.
      jupyterhub_acme_directory:
        type: str
        default: https://acme-v02.api.letsencrypt.org/directory
        description: Directory URL of the only ACME server to use.
      jupyterhub_acme_email:
        type: str
        default: ""
        description: Contact address for the ACME account.
      jupyterhub_certificate:
        type: str
        default: ""
        description: Path of a PEM file on the local host, with the hub's certificate followed by its chain.
      jupyterhub_key_file:
        type: str
        default: ""
        description: Path of that certificate's unencrypted private key.
