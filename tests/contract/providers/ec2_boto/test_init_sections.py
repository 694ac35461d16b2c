"""`init --set` writes each key to the section that takes it."""

import configparser

import pytest
from tests.clouds.vendor_config import log_in_to_aws
from tests.support.providers.init_command import init

pytestmark = pytest.mark.integration

__all__ = ["init"]


def test_init_writes_setup_keys_to_the_setup_section(isolate_aws_config, init, ec2):
    log_in_to_aws(init.home, ec2)
    playbook = init.home / "after.yml"
    playbook.write_text("- hosts: all\n")
    settings = {"ansible_timeout": "120", "setup_mode": "push", "after": str(playbook)}
    init.ok("aws", "--name=mine", *(f"--set={key}={value}" for key, value in settings.items()))
    written = configparser.ConfigParser()
    written.read(init.directory / "mine.conf")
    assert {**written["setup/mine"]}.items() >= settings.items()
