"""Account identification through STS."""

from dataclasses import replace

import pytest
from tests.clouds.assertions import assert_mentions

from elasticluster.engine.account import check_account, with_account
from elasticluster.exceptions import CredentialsError
from elasticluster.providers.ec2_boto import BotoCloudProvider

pytestmark = pytest.mark.integration


MOTOS = "123456789012 (us-east-1)"


def get_error(record, provider):
    with pytest.raises(CredentialsError) as caught:
        check_account(record, provider)
    return caught.value.message


def test_account_id_comes_from_sts(new, ec2, monkeypatch):
    monkeypatch.setenv("AWS_ENDPOINT_URL_STS", ec2.url)
    cluster = new()
    record = with_account(cluster.record, cluster.provider)
    assert record.cloud_account == MOTOS
    check_account(record, cluster.new_provider())
    other = replace(record, cloud_account="111122223333 (us-east-1)")
    assert_mentions(get_error(other, cluster.provider), "111122223333", MOTOS)


def test_aws_profile_for_a_different_region_than_the_clusters_is_rejected(new, ec2, monkeypatch, tmp_path):
    key = f"aws_access_key_id = {ec2.access_key}\naws_secret_access_key = {ec2.secret_key}\n"
    (tmp_path / "aws-credentials").write_text(f"[here]\n{key}[there]\n{key}")
    (tmp_path / "aws-config").write_text(
        "[profile here]\nregion = us-east-1\n[profile there]\nregion = eu-west-1\n"
    )
    monkeypatch.setenv("AWS_ENDPOINT_URL_STS", ec2.url)
    monkeypatch.setenv("AWS_PROFILE", "here")
    cluster = new(config={"ec2_region": "", "ec2_access_key": "", "ec2_secret_key": ""})
    record = with_account(cluster.record, cluster.provider)
    monkeypatch.setenv("AWS_PROFILE", "there")
    assert_mentions(get_error(record, cluster.new_provider()), MOTOS, "eu-west-1")


def test_account_is_unknown_on_cloud_without_sts(new, monkeypatch):
    monkeypatch.delenv("AWS_ENDPOINT_URL_STS", raising=False)
    assert new().provider.account() == ""


def test_account_is_unknown_when_sts_is_unreachable(new, monkeypatch):
    monkeypatch.setenv("AWS_ENDPOINT_URL_STS", "http://127.0.0.1:9")
    assert new().provider.account() == ""


def test_role_is_assumed_once_for_all_services_and_commands(ec2, monkeypatch, tmp_path):
    """An MFA code is single-use, so without the cache each command would need a new one."""
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("AWS_ENDPOINT_URL", ec2.url)
    role = "[profile role]\nsource_profile=own\nrole_arn=arn:aws:iam::123456789012:role/r\n"
    keys = f"aws_access_key_id={ec2.access_key}\naws_secret_access_key={ec2.secret_key}\n"
    (tmp_path / "aws-config").write_text(f"[profile own]\n{keys}{role}region=us-east-1\n")
    for _ in range(2):
        provider = BotoCloudProvider(ec2_profile="role")
        assert provider.account() == "", "the test server does not know who assumes a role"
        with pytest.raises(CredentialsError):
            provider.list_instances()
    assert ec2.calls().count("AssumeRole") == 1
