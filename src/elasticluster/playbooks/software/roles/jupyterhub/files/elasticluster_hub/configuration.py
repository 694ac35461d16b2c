"""JupyterHub's configuration."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, NamedTuple

from .authenticator import PasswordFileAuthenticator
from .handover import accept_successors
from .jobs import Jobs
from .profile_spawner import configure_profiles
from .proxy import PatientProxy
from .roles import ROLES
from .sessions import Revocations, require_sessions
from .spawner import SliceSpawner


class Settings(NamedTuple):
    """The contents of ``settings.json``, which the role writes.

    Attributes:
        prefix: the virtual environment that has JupyterHub and JupyterLab.
        python: the Python for the default kernel.
        idle_minutes: how long a notebook server may be idle, or 0 for no limit.
        node: the name of the hub's node.
        profiles: the Slurm options of each profile.
        oidc: the fields of `openid.Provider`; empty if everyone logs in with a password.
    """

    prefix: str
    python: str
    idle_minutes: int
    node: str
    profiles: dict[str, str]
    oidc: dict[str, Any]


def load_settings(path: Path) -> Settings:
    return Settings(**json.loads(path.read_text()))


def configure(config: Any, settings: Settings) -> None:
    config.JupyterHub.bind_url = "http://127.0.0.1:8000"
    config.JupyterHub.proxy_class = PatientProxy
    config.ConfigurableHTTPProxy.api_url = "http://127.0.0.1:8001"
    config.JupyterHub.hub_bind_url = "http://127.0.0.1:8002"  # Spark workers use the default, 8081
    config.JupyterHub.template_paths = [str(Path(__file__).with_name("templates"))]
    config.JupyterHub.load_roles = [*ROLES]
    configure_authenticator(config)
    configure_spawner(config, settings)
    configure_profiles(config, settings.profiles, settings.node)
    if settings.oidc:
        from .openid import Provider, configure_openid  # only then is oauthenticator installed

        configure_openid(config, Provider(**settings.oidc))
    config.JupyterHub.template_vars["idle_minutes"] = settings.idle_minutes
    require_sessions()
    Revocations().start()
    accept_successors(Jobs.leave_to_successor)


def configure_authenticator(config: Any) -> None:
    config.JupyterHub.authenticator_class = PasswordFileAuthenticator
    config.Authenticator.allow_all = True
    # By default, a removed user's cookies and tokens work for five more minutes.
    config.Authenticator.auth_refresh_age = 1
    config.JupyterHub.template_vars = {
        "announcement_login": (
            "Enter your user name or e-mail address, and the password on your handout. "
            "With SSH access, <code>jupyterhub-password</code> shows it too."
        )
    }


def configure_spawner(config: Any, settings: Settings) -> None:
    config.JupyterHub.spawner_class = SliceSpawner
    config.SystemdSpawner.disable_user_sudo = False  # sudoers decides, as in a login
    # If the whole node runs out of memory, a notebook is killed instead of the scheduler. With a larger
    # adjustment, a greedy SSH login would get its user's notebook server killed.
    config.SystemdSpawner.unit_extra_properties = {
        "OOMScoreAdjust": "100",
        "Nice": "5",
        "PartOf": "jupyterhub.service",
        "TimeoutStopSec": "15",
    }
    config.Spawner.default_url = "/lab"
    config.Spawner.start_timeout = 1800  # includes the wait for a slot
    config.Spawner.http_timeout = 600
    config.Spawner.env_keep = ["LANG", "BASH_ENV", "SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"]
    config.Spawner.environment = {  # see elasticluster_server/launcher.py
        "PATH": "/usr/local/bin:/usr/bin:/bin",
        "ELASTICLUSTER_PYTHON": settings.python,
        "ELASTICLUSTER_IDLE_SECONDS": str(60 * settings.idle_minutes),
    }
    config.Spawner.cmd = [f"{settings.prefix}/bin/python", "-I", "/etc/jupyterhub/start_server.py"]
