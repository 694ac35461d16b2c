"""Which of firewalld's trusted sources version 2.2 has added, although it kept no record of them."""

import json
import runpy
from types import SimpleNamespace

import pytest

from elasticluster.setup.settings import PLAYBOOKS

OWN, PEER, SUBNET, OFFICE = "10.0.0.1", "10.0.0.2", "10.0.0.0/24", "10.9.0.0/24"
REMOVED, LAPTOP = "10.0.0.3", "10.0.0.9"


def load_module(directory, original, current):
    """Return the module's globals, on a node whose firewalld has these trusted sources."""
    module = runpy.run_path(str(PLAYBOOKS / "library/elasticluster_firewall.py"))["apply"].__globals__
    for name, sources in {"ORIGINAL_ZONE": original, "TRUSTED_ZONE": current}.items():
        module[name] = zone = directory / name
        if sources:
            entries = "".join(f'<source address="{source}"/>' for source in sources)
            zone.write_text(f'<zone target="ACCEPT">{entries}</zone>')
    routes = SimpleNamespace(returncode=0, stdout=json.dumps([{"dst": SUBNET, "prefsrc": OWN}]))
    module["run_command"] = lambda *_, **__: routes
    return module


@pytest.mark.parametrize(
    ("original", "current", "added"),
    [
        ([], [PEER, OWN, SUBNET], {PEER, OWN, SUBNET}),
        ([OFFICE], [OFFICE, OWN, SUBNET, PEER, "10.0.0.9"], {OWN, SUBNET, PEER}),
        ([], [SUBNET, OWN, PEER], {OWN, PEER}),
        ([OWN, SUBNET], [OWN, SUBNET, PEER], set()),
        ([], [PEER, SUBNET], set()),
        ([], [OWN, OFFICE], {OWN}),
        ([], [OWN, REMOVED, PEER, SUBNET, LAPTOP], {OWN, REMOVED, PEER, SUBNET}),
        ([], [LAPTOP, OWN, REMOVED, SUBNET], {OWN, REMOVED, SUBNET}),
        ([], [SUBNET, OWN, LAPTOP, PEER], {OWN, PEER}),
        ([], [OWN, LAPTOP, OFFICE, PEER, SUBNET], {OWN, PEER, SUBNET}),
    ],
)
def test_administrators_sources_are_told_from_those_of_an_earlier_setup(tmp_path, original, current, added):
    assert load_module(tmp_path, original, current)["find_unrecorded_sources"]({OWN, PEER}) == added


@pytest.mark.parametrize(
    ("trusted", "named"), [([], f"{REMOVED}, {LAPTOP}"), ([LAPTOP], REMOVED), ([SUBNET], "")]
)
def test_setup_names_the_trusted_addresses_of_the_subnet_that_are_not_nodes(tmp_path, trusted, named):
    module = load_module(tmp_path, [], [OWN, PEER, REMOVED, LAPTOP, OFFICE, "10.8.0.1", "fd00::1", ""])
    module.update(apply=lambda _: False, os=SimpleNamespace(umask=int, environ={}, defpath=""))
    task = {"_ansible_check_mode": False, "state": "present", "nodes": {OWN: [PEER]}, "trusted": trusted}
    result = module["run_module"](task)
    if named:
        assert f"belong to no node: {named}. " in result["elasticluster_warning"]
    else:
        assert result == {"changed": False}
