"""Which of firewalld's trusted sources version 2.2 has added, although it kept no record of them."""

import json
import runpy
from types import SimpleNamespace

import pytest

from elasticluster.setup.settings import PLAYBOOKS

OWN, PEER, SUBNET, OFFICE = "10.0.0.1", "10.0.0.2", "10.0.0.0/24", "10.9.0.0/24"


@pytest.mark.parametrize(
    ("original", "current", "added"),
    [
        ([], [PEER, OWN, SUBNET], {PEER, OWN, SUBNET}),
        ([OFFICE], [OFFICE, OWN, SUBNET, PEER, "10.0.0.9"], {OWN, SUBNET, PEER}),
        ([], [SUBNET, OWN, PEER], {OWN, PEER}),
        ([OWN, SUBNET], [OWN, SUBNET, PEER], set()),
        ([], [PEER, SUBNET], set()),
        ([], [OWN, OFFICE], {OWN}),
    ],
)
def test_administrators_sources_are_told_from_those_of_an_earlier_setup(tmp_path, original, current, added):
    find = runpy.run_path(str(PLAYBOOKS / "library/elasticluster_firewall.py"))["find_unrecorded_sources"]
    for name, sources in {"ORIGINAL_ZONE": original, "TRUSTED_ZONE": current}.items():
        find.__globals__[name] = zone = tmp_path / name
        if sources:
            entries = "".join(f'<source address="{source}"/>' for source in sources)
            zone.write_text(f'<zone target="ACCEPT">{entries}</zone>')
    routes = SimpleNamespace(stdout=json.dumps([{"dst": SUBNET, "prefsrc": OWN}]))
    find.__globals__["run_command"] = lambda *_, **__: routes
    assert find({OWN, PEER}) == added
