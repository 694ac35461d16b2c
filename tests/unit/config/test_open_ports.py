"""The key `open_ports`: parsing, and the ports and settings that it rejects."""

from __future__ import annotations

import json
from dataclasses import replace

import pytest

from elasticluster._compat.config_dict import from_dictionary, to_dictionary
from elasticluster.conf._preflight import find_problems
from elasticluster.config.differences import Disposition, differences
from elasticluster.model import OpenPorts
from elasticluster.providers.docker.ports import publish
from elasticluster.state.codec import decode, encode

TEMPLATE = """\
[cloud/here]
{cloud}
[login/me]
image_user=debian
[setup/slurm]
frontend_groups=slurm_master{groups}
compute_groups=slurm_worker
{setup}
[cluster/slurm]
cloud=here
login=me
setup=slurm
image_id=debian-12
flavor=small
frontend_nodes=1
compute_nodes=2
{cluster}
[cluster/slurm/frontend]
{frontend}
"""
CLOUD = "provider=openstack\nos_cloud=here\nssh_from=192.0.2.0/24, 2001:db8::/48"


def build(frontend="", *, cloud=CLOUD, groups="", setup="", cluster=""):
    return TEMPLATE.format(cloud=cloud, groups=groups, setup=setup, cluster=cluster, frontend=frontend)


def test_ports_are_stored_per_node_kind(files):
    configuration = files.read(build("open_ports=8000-8010, 80, 53/udp, 80/tcp", cluster="open_ports=9100"))
    record = configuration.template("slurm").to_record()
    assert record.open_ports == OpenPorts(
        kinds={"frontend": ("80/tcp", "8000-8010/tcp", "53/udp"), "compute": ("9100/tcp",)},
        sources=("192.0.2.0/24", "2001:db8::/48"),
    )
    assert not any("open_ports" in spec.extra for spec in record.specs)
    assert decode(json.loads(json.dumps(encode(record))), "record").open_ports == record.open_ports
    rebuilt = from_dictionary(to_dictionary(configuration, ["slurm"])).template("slurm")
    assert rebuilt.open_ports == record.open_ports


def test_open_ports_from_replaces_ssh_from_but_is_not_inherited(files):
    template = files.read(build("open_ports=443", cluster="open_ports_from=0.0.0.0/0, 10.1.2.3/8")).template(
        "slurm"
    )
    assert template.open_ports.sources == ("0.0.0.0/0", "10.0.0.0/8")
    (problem,) = files.problems(f"[DEFAULT]\nopen_ports_from=0.0.0.0/0\n{build('open_ports=443')}")
    assert "not inherited" in problem


def test_docker_publishes_on_loopback_unless_given_an_address(files):
    text = build(
        "open_ports=443, 192.0.2.7:5000-5001/udp\nopen_ports_from=0.0.0.0/0", cloud="provider=docker"
    )
    template = files.read(text.replace("small", "1cpu-2ram")).template("slurm")
    options = {"ports": [], "host_config": {"PortBindings": {}}}
    for kind in template.kinds.values():
        publish(options, kind.spec)
    assert options["host_config"]["PortBindings"] == {
        "443/tcp": [{"HostIp": "127.0.0.1", "HostPort": "443"}],
        "5000/udp": [{"HostIp": "192.0.2.7", "HostPort": "5000"}],
        "5001/udp": [{"HostIp": "192.0.2.7", "HostPort": "5001"}],
    }


def test_published_ports_of_an_existing_container_are_reported_as_not_applied(files):
    before, after = (
        files.read(build(ports, cloud="provider=docker").replace("small", "1cpu-2ram")).template("slurm")
        for ports in ("", "open_ports=443")
    )
    record = before.to_record()
    record = record.with_nodes(replace(record.nodes[0], instance_id="1"))
    found = [(edit.subject, edit.fate) for edit in differences(record, after)]
    assert found == [("open_ports of frontend nodes", Disposition.KEPT)]


def test_empty_open_ports_for_a_node_kind_overrides_the_cluster_wide_list(files):
    template = files.read(build("open_ports=", cluster="open_ports=9100")).template("slurm")
    assert template.open_ports.kinds == {"compute": ("9100/tcp",)}


def test_ports_are_not_inherited_from_the_default_section(files):
    template = files.read(f"[DEFAULT]\nopen_ports=80\n{build()}").template("slurm")
    assert (template.open_ports, [warning.key for warning in template.warnings]) == (None, ["open_ports"])


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        *((build(f"open_ports={ports}"), f"'{ports}'") for ports in ("http", "0", "65536", "9-8", "80/sctp")),
        (build("open_ports=20-30"), "port 22"),
        (build("open_ports=80", cloud="provider=toy\nregion=north"), "'toy' manages no firewall"),
        (build(cluster="open_ports=80", cloud="provider=docker"), "only one node can publish each port"),
        (build("open_ports=localhost:80", cloud="provider=docker"), "expected an IP address"),
        (build("open_ports=0.0.0.0:80"), "'0.0.0.0:80'"),
        (build("open_ports_from=campus\nOPEN=80"), "'campus'"),
        (build("open_ports_from=::/0\nOPEN=80,443", groups=",ganglia_master"), "ganglia has no login"),
        (build("open_ports_from=0.0.0.0/0", cluster="OPEN=443"), "must be the same for all kinds"),
        (build("open_ports=80", cluster="security_group=mine"), "`security_group`"),
    ],
    ids=lambda value: "" if "\n" in value else value,
)
def test_invalid_value_is_reported_once_with_its_line_number(files, text, reason):
    line = next(number for number, line in enumerate(text.splitlines(), 1) if line.startswith("open_ports"))
    messages = files.problems(text.replace("OPEN", "open_ports"))  # that key is valid
    (problem,) = (message for message in messages if "open_ports" in message)
    assert f"config:{line}:" in problem
    assert reason in problem


@pytest.mark.parametrize(
    ("settings", "reason"),
    [
        ({"frontend": "open_ports=80,8649/udp", "groups": ",ganglia_master"}, ""),
        ({"frontend": "open_ports=8080/udp", "groups": ",spark_master"}, ""),
        ({"frontend": "open_ports=8000-8085", "groups": ",spark_master"}, "8080-8097/tcp run code"),
        ({"cluster": "open_ports=7077", "frontend": "open_ports=", "groups": ",spark_master"}, "7077/tcp"),
        ({"frontend": "open_ports=9090", "groups": ",prometheus_server"}, "only on loopback"),
        ({"frontend": "open_ports=80", "setup": "compute_var_common_firewall=no"}, "on kind 'compute'"),
        ({"cluster": "open_ports=80", "setup": "global_var_common_firewall=no"}, ""),
    ],
)
def test_open_ports_are_accepted_or_rejected_depending_on_the_installed_software(files, settings, reason):
    problems = [problem.message for problem in find_problems(files.read(build(**settings)), "slurm")]
    assert [reason in problem for problem in problems if "open_ports" in problem] == [True] * bool(reason)
