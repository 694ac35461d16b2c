"""Broken credentials, settings and responses raise provider errors, never built-in exceptions."""

import json
import os
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from elasticluster.exceptions import CloudProviderError, CredentialsError
from elasticluster.providers.docker import DockerProvider
from elasticluster.providers.ec2_boto import BotoCloudProvider
from elasticluster.providers.google import GoogleCloudProvider
from elasticluster.providers.openstack import OpenStackCloudProvider

PRIVATE = "hunter22"
KEYS = {"AWS_ACCESS_KEY_ID": "key", "AWS_SECRET_ACCESS_KEY": PRIVATE}
FILES = ("AWS_CONFIG_FILE", "GOOGLE_APPLICATION_CREDENTIALS", "OS_CLIENT_CONFIG_FILE")
PROVIDERS = {
    "aws": lambda url: BotoCloudProvider(url, "us-east-1"),
    "google": lambda url: GoogleCloudProvider(gce_url=url, gce_project_id="p"),
    "clouds.yaml": lambda _: OpenStackCloudProvider(os_cloud="c"),
    "keystone": lambda url: OpenStackCloudProvider("me", PRIVATE, "p", f"{url}/v3"),
    "docker": lambda url: DockerProvider(url.replace("http", "tcp")),
}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.server.body)

    def do_POST(self):
        self.do_GET()


@pytest.fixture
def fail(tmp_path, monkeypatch):
    """Return a function that returns a provider's error, given its settings and the server's response."""
    for name in [name for name in os.environ if name.startswith(("AWS_", "EC2_", "OS_"))]:
        monkeypatch.delenv(name)
    server = HTTPServer(("127.0.0.1", 0), Handler)
    url, path = f"http://127.0.0.1:{server.server_port}", tmp_path / "settings.yaml"
    fixed = {"HOME": tmp_path, "AWS_EC2_METADATA_DISABLED": "true", "AWS_ENDPOINT_URL_STS": url}
    monkeypatch.setattr("google.oauth2.credentials._GOOGLE_OAUTH2_TOKEN_ENDPOINT", url)

    def run(cloud, variables, content="", body=b""):
        server.body = body
        path.write_text(content.replace("URL", url))
        for name, value in (fixed | dict.fromkeys(FILES, path) | variables).items():
            monkeypatch.setenv(name, str(value))
        provider = PROVIDERS[cloud](url)
        provider._cloud.patience = 0
        with pytest.raises(CloudProviderError) as caught:
            _ = provider.account(), provider.list_instances()
        assert PRIVATE not in str(caught.value)
        return caught.value

    with server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield run
        server.shutdown()


@pytest.mark.parametrize(
    ("cloud", "variables", "content"),
    [
        ("aws", KEYS | {"AWS_CREDENTIAL_EXPIRATION": "2020-01-01T00:00:00Z"}, ""),
        ("aws", KEYS | {"AWS_CREDENTIAL_EXPIRATION": "soon"}, ""),
        ("aws", {}, "[default]\ncredential_process=/nonexistent"),
        ("aws", {}, f"[default]\ncredential_process=echo {PRIVATE}"),
        ("aws", {}, "[default]\ncredential_process=echo []"),
        ("aws", {"AWS_WEB_IDENTITY_TOKEN_FILE": "/nonexistent", "AWS_ROLE_ARN": "arn"}, ""),
        ("google", {}, "[]"),
        ("google", {}, PRIVATE),
        ("google", {"GOOGLE_APPLICATION_CREDENTIALS": "/"}, ""),
        ("clouds.yaml", {}, "[a]"),
        ("clouds.yaml", {}, "clouds: [c]"),
        ("clouds.yaml", {}, f"clouds: {{c: {{auth: {PRIVATE}}}}}"),
        ("clouds.yaml", {}, "clouds: {c: {auth: {auth_url: 'URL', username: u, password: p, typo: 1}}}"),
        ("clouds.yaml", {}, "clouds: {c: {api_timeout: soon, auth: {auth_url: 'URL', token: t}}}"),
    ],
)
def test_unusable_credentials_raise_an_error_with_a_hint(fail, cloud, variables, content):
    error = fail(cloud, variables, content)
    assert isinstance(error, CredentialsError)
    assert error.hint


@pytest.mark.parametrize("body", [b"<html><body>Sign in</body></html>", b"[]", b"\xff"])
@pytest.mark.parametrize("cloud", ["aws", "google", "keystone", "docker"])
def test_response_from_the_wrong_server_raises_a_provider_error(fail, cloud, body):
    login = {"type": "authorized_user", "client_id": "c", "client_secret": PRIVATE, "refresh_token": "r"}
    error = fail(cloud, KEYS, json.dumps(login) if cloud == "google" else "", body)
    assert error.exit_code in {os.EX_UNAVAILABLE, os.EX_NOPERM}


def test_internal_bug_is_not_wrapped_as_a_provider_error(closed_port):
    provider = BotoCloudProvider(f"http://127.0.0.1:{closed_port}", "us-east-1", "key", PRIVATE)
    with pytest.raises(KeyError):
        provider._cloud.call("list instances", lambda _: {}["typo"])
