---
variables: [conda_micromamba, conda_mirror, jupyterhub_https, jupyterhub_index_url, jupyterhub_oidc_issuer]
package_lists: [jupyterhub_packages]
files: [files/class_python.py, files/environment.sh]
cache: true
