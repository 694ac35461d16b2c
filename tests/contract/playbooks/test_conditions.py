"""What the roles' conditions and templates come to, by the real Ansible on this computer."""

from __future__ import annotations

import hashlib
import os
import re
from functools import partial
from http.server import HTTPServer, SimpleHTTPRequestHandler
from pathlib import Path
from threading import Thread
from typing import Any

import pytest
from tests.support.playbooks.local_play import ROLES, WORKERS, cluster, play, step, tasks

pytestmark = pytest.mark.integration


ARCHIVE = {  # roles find what builds theirs in folders of their own
    "name": "built",
    "version": "1.0",
    "urls": ["https://example.org/built-1.0.tar.gz"],
    "server": "frontend001",
    "build": "make install",
}


def conditions() -> list[str]:
    found = [task["when"] for task in tasks() if "when" in task]
    return [text for when in found for text in (when if isinstance(when, list) else [when])]


def test_ansible_task_conditions_evaluate_to_booleans(tmp_path: Path) -> None:
    that = [f"({condition}) is boolean" for condition in conditions()]
    homes = ("nfs", "volume", "none")
    known = {name: value for task in tasks() for name, value in task.get("vars", {}).items()}
    known |= {"common_archive": ARCHIVE, "item": {"key": "10.0.0.2", "value": "compute001"}}
    known |= {"common_clock_spread": 0, "common_logins": ["debian"], "common_mounts_home": True}
    known |= {"common_date": {"stdout": "0", "finished_at": 0}, "common_controllers": ["frontend001"]}
    known |= {
        "common_supplied_release": "",
        "common_supplied_sources": {},
        "common_supplied_wants_copy": False,
    }
    known |= {"common_source": "frontend001", "common_absent": "", "common_install": ["munge"]}
    known |= {"common_conda_spec": {"dependencies": ["numpy"]}}
    steps = [
        {
            "ansible.builtin.assert": {"that": that},
            "vars": {**known, "elasticluster": {"elastic": {}} | cluster(home)},
        }
        for home in homes
    ]
    done = play(tmp_path, *steps)
    assert done.returncode == 0, done.stdout + done.stderr


def exports(path: Path) -> dict[str, Any]:
    """Return the step that exports home directories, into another file."""
    (file,) = step("Export the home directories")["elasticluster_files"]["files"]
    ours = file | {"path": str(path), "owner": str(os.getuid()), "group": str(os.getgid())}
    return {"elasticluster_files": {"files": [ours]}, "when": step("Set up the NFS server")["when"]}


def test_exports_directory_is_created_if_missing(tmp_path: Path) -> None:
    (tmp_path / "templates").symlink_to(ROLES / "common/templates")
    written = tmp_path / "exports.d/elasticluster.exports"
    done = play(tmp_path, exports(written))
    assert done.returncode == 0, done.stdout + done.stderr
    exported = [line for line in written.read_text().splitlines() if not line.startswith("#")]
    assert exported == [f"/home {worker}(rw,no_subtree_check)" for worker in sorted(WORKERS)]


def check_clocks(tmp_path: Path, first_reading: int, actual_skew: int) -> list[str]:
    """Return the failures. Only the clock of compute001 is suspect."""
    clocks = f"{{{{ {{'clock': {first_reading} if inventory_hostname == 'compute001' else 2}} }}}}"
    read_again = step("Read the clock again")
    command = f"echo $(($({read_again['elasticluster_script']['cmd']}) + {actual_skew}))"
    done = play(
        tmp_path,
        {"ansible.builtin.set_fact": {"common_system": clocks}},
        step("Collect the nodes' clocks and addresses"),
        {
            "when": step("Check suspect clocks")["when"],
            "block": [read_again | {"elasticluster_script": {"cmd": command}}, step("Check for clock skew")],
        },
    )
    failed = [line for line in done.stdout.splitlines() if line.startswith("fatal")]
    assert bool(done.returncode) == bool(failed), done.stdout + done.stderr
    return failed


def test_only_the_node_with_a_skewed_clock_fails(tmp_path: Path) -> None:
    (failure,) = check_clocks(tmp_path, first_reading=93, actual_skew=-3600)
    assert failure.startswith("fatal: [compute001]")
    assert re.search(r"36\d\d seconds behind", failure)


def test_slow_connection_is_not_mistaken_for_clock_skew(tmp_path: Path) -> None:
    assert check_clocks(tmp_path, first_reading=93, actual_skew=0) == []


def stopped(folder: Path, *steps: dict[str, Any]) -> str:
    """Return the nodes that get nothing from the one that builds a release; compute001 lacks it."""
    missing = "{{ {'stdout': '/opt/built-1.0' if inventory_hostname == 'compute001' else ''} }}"
    facts = {"common_missing": missing, "common_archive": ARCHIVE, "common_makers": "built"}
    known = {"ansible.builtin.set_fact": facts}
    done = play(folder, known, *steps)
    return "\n".join(line for line in done.stdout.splitlines() if line.startswith("fatal"))


def test_archive_server_failure_affects_only_nodes_that_need_the_archive(tmp_path: Path) -> None:
    failing = {"ansible.builtin.fail": {"msg": "broken"}, "when": "inventory_hostname == 'frontend001'"}
    found = stopped(tmp_path, failing, step("Fail if the node serving the archive has failed"))
    assert [line.split("]")[0] for line in found.splitlines()] == [
        "fatal: [frontend001",
        "fatal: [compute001",
    ]


def test_archive_download_bypasses_http_proxy(tmp_path: Path, monkeypatch) -> None:
    digest = hashlib.sha256(b"archive").hexdigest()
    (tmp_path / digest).write_bytes(b"archive")
    monkeypatch.setenv("ANSIBLE_LIBRARY", str(ROLES.parent / "library"))
    monkeypatch.setenv("http_proxy", "http://127.0.0.1:1")
    monkeypatch.setenv("no_proxy", "")
    with HTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        variables = {
            "common_archive_server": "127.0.0.1",
            "common_archive_port": server.server_port,
            "common_archive_digest": digest,
            "common_archive_ready": str(tmp_path / "copy"),
        }
        download = step("Download and verify the archive from the node that serves it")
        done = play(tmp_path, download | {"vars": variables, "when": True, "run_once": True})
        server.shutdown()
    assert done.returncode == 0, done.stdout + done.stderr
    assert (tmp_path / "copy").read_bytes() == b"archive"


def test_node_rejects_software_built_on_a_node_with_another_cpu_architecture(tmp_path: Path) -> None:
    other = "{{ common_system | combine({'processor': 'aarch64'}) }}"
    building = {
        "ansible.builtin.set_fact": {"common_system": other},
        "when": "inventory_hostname == 'frontend001'",
    }
    found = stopped(tmp_path, building, step("Fail if the release was built for a different platform"))
    assert "fatal: [compute001]" in found
    assert all(value in found for value in ("frontend001", "debian-13 on aarch64", "debian-13 on x86_64"))
    assert len(found.splitlines()) == 1


def test_nodes_with_different_login_users_are_rejected_if_home_is_shared_over_nfs(tmp_path: Path) -> None:
    known = cluster("nfs")
    known["nodes"]["big001"]["image_user"] = "rocky"
    refusing = step("Check that all nodes have the same login user")
    done = play(tmp_path, step("Collect the login users") | {"vars": {"elasticluster": known}}, refusing)
    assert done.returncode != 0
    assert "(debian, rocky)" in done.stdout


def test_login_user_uid_mismatch_is_rejected(tmp_path: Path) -> None:
    facts = {"common_system": "{{ {'login_uid': 1003 if inventory_hostname == 'big001' else 1000} }}"}
    check = step("Check that the login user has the same UID as on the NFS server")
    mounts = step("Determine whether the node mounts /home")
    lines = play(tmp_path, {"ansible.builtin.set_fact": facts}, mounts, check).stdout.splitlines()
    (failure,) = [line for line in lines if line.startswith("fatal")]
    assert all(value in failure for value in ("big001", "1003", "1000"))


def test_orangefs_clients_are_checked_only_if_all_servers_respond(tmp_path: Path) -> None:
    done = play(
        tmp_path,
        {"ansible.builtin.group_by": {"key": "pvfs2_client"}},
        {"ansible.builtin.assert": {"that": "orangefs_checks_client"}},
        {"ansible.builtin.set_fact": {"orangefs_check": {"rc": 124}}},
        {"ansible.builtin.assert": {"that": "not orangefs_checks_client"}},
    )
    assert done.returncode == 0, done.stdout + done.stderr
