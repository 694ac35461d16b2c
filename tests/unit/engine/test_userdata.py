import subprocess
from email import message_from_string

import pytest
import yaml

from elasticluster.engine.limits import userdata
from elasticluster.engine.limits.userdata import prepend_command

COMMAND = ["echo", "it's\nfirst"]


@pytest.mark.parametrize("header", ["", "#!/bin/sh -e\n", "\n#!/usr/bin/env bash\n"])
def test_user_script_runs_unchanged_after_the_prepended_command(tmp_path, monkeypatch, header):
    monkeypatch.setattr(userdata, "_SCRIPT_PATH", tmp_path / "script")
    combined = prepend_command(header + "echo '$HOME %s'; exit 7", COMMAND)
    result = subprocess.run(["sh", "-c", combined], capture_output=True, text=True, check=False)
    assert (result.stdout, result.returncode) == ("it's\nfirst\n$HOME %s\n", 7)
    assert (tmp_path / "script").stat().st_mode & 0o077 == 0


def test_cloud_config_keeps_its_format_and_commands():
    combined = prepend_command("#cloud-config\nbootcmd: [mine]\npackages: [git]", COMMAND)
    assert combined.startswith("#cloud-config\n")
    assert yaml.safe_load(combined) == {"bootcmd": [COMMAND, "mine"], "packages": ["git"]}


@pytest.mark.parametrize(
    "text",
    [
        "#include\nfile:///a",
        "#cloud-config\n[",
        "## template: jinja\né",
        "Content-Type: text/cloud-config\n\n{}",
    ],
)
def test_userdata_in_other_formats_is_wrapped_in_a_multipart_message(text):
    ours, theirs = message_from_string(prepend_command(text, COMMAND)).get_payload()
    assert ours.get_content_type() == "text/cloud-boothook"
    assert theirs.get_payload(decode=True).decode() == text.split("\n\n")[-1]
