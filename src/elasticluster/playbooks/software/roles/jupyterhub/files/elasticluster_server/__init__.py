"""Code that runs inside each user's notebook server. Setup installs it in ``/etc/jupyterhub``."""
