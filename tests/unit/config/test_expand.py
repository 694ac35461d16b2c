from pathlib import Path

import pytest
from tests.support.snapshots import Snapshot

import elasticluster
from elasticluster.config.expand import Sections
from elasticluster.config.reader import Section, read_files

PLAYBOOKS = str(Path(elasticluster.__file__).parent / "playbooks")


@pytest.fixture
def path(tmp_path: Path) -> Path:
    return tmp_path / "config"


def section(path: Path, text: str, name: str = "cloud/a") -> Section:
    path.write_text(text)
    found = Sections(read_files([path])).get(name)
    assert found is not None
    return found


@pytest.mark.parametrize(
    ("written", "meant"),
    [
        ("%(user)s@%(host)s", "me@h-me"),
        ("%h %p %r", "%h %p %r"),
        ("%%h 100%% %", "%h 100% %"),
        ("%%(user)s", "%(user)s"),
        ("p%ss(w)%", "p%ss(w)%"),
        ("$TOKEN ${TOKEN}x", "t0k t0kx"),
        ("$UNSET ${UNSET} $$ $ pa$$word", "$UNSET ${UNSET} $$ $ pa$$word"),
        pytest.param("$elasticluster_playbooks/x", f"{PLAYBOOKS}/x", id="playbooks"),
        pytest.param(
            "%(elasticluster_playbooks)s/${ansible_pb_dir}", f"{PLAYBOOKS}/{PLAYBOOKS}", id="playbook-aliases"
        ),
    ],
)
def test_references_in_values_are_expanded(
    path: Path, monkeypatch: pytest.MonkeyPatch, written: str, meant: str
) -> None:
    monkeypatch.setenv("TOKEN", "t0k")
    monkeypatch.delenv("UNSET", raising=False)
    text = f"[DEFAULT]\nhost=h-%(user)s\n[cloud/a]\nuser=me\nx={written}\n"
    assert section(path, text).text("x") == meant


def test_environment_variables_in_userdata_are_not_expanded(
    path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("HOME", "/home/me")
    assert section(path, "[cloud/a]\nimage_userdata=ls $HOME\n").text("image_userdata") == "ls $HOME"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("x=%(usr)s", ["%(usr)s", "[DEFAULT]", "user"]),
        ("x=%(x)s", []),
    ],
)
def test_unresolvable_references_are_errors(
    path: Path, text: str, message: list[str], snapshot: Snapshot
) -> None:
    problems = section(path, f"[cloud/a]\nuser=me\n{text}\n").problems
    assert [str(problem) for problem in problems] == [snapshot(f"{path}:3: [cloud/a] x", *message)]


def test_default_section_is_inherited_except_by_node_kind_sections(path: Path) -> None:
    text = "[DEFAULT]\nflavor=small\n[cluster/a]\n[cluster/b]\nflavor=big\n[cluster/b/compute]\n"
    assert section(path, text, "cluster/a").text("flavor") == "small"
    assert section(path, text, "cluster/b").text("flavor") == "big"
    assert section(path, text, "cluster/b/compute").entries == {}


@pytest.mark.parametrize(
    ("name", "old", "new"),
    [
        ("cloud/a", "tenant_name", "project_name"),
        ("setup/a", "ssh_pipelining", "ansible_ssh_pipelining"),
        ("cluster/a", "setup_provider", "setup"),
        ("cluster/a", "image", "image_id"),
        ("cluster/a", "frontend_class", "ssh_to"),
        ("cluster/a", "compute_min_nodes", "compute_nodes_min"),
        ("cluster/a/compute", "image", "image_id"),
        ("cloud/a", "nova_api_version", "compute_api_version"),
        ("setup/a", "ansible_library", "ansible_module_dir"),
    ],
)
def test_legacy_key_names_map_to_current_names(path: Path, name: str, old: str, new: str) -> None:
    found = section(path, f"[{name}]\n{old}=x\n", name)
    assert {key: entry.key for key, entry in found.entries.items()} == {new: old}


def test_conflicting_legacy_and_current_keys_are_an_error(path: Path, snapshot: Snapshot) -> None:
    text = "[cluster/a]\nsetup_provider=x\nsetup=y\nimage=z\nimage_id=z\n"
    assert [str(problem) for problem in section(path, text, "cluster/a").problems] == [
        snapshot(f"{path}:3: [cluster/a] setup", "setup_provider", f"{path}:2")
    ]


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("[cloud/a]\nauto_ip_assignment=False\nrequest_floating_ip=True\n", "cloud/a"),
        ("[setup/a]\nssh_pipelining=no\nansible_ssh_pipelining=False\n", "setup/a"),
    ],
)
def test_aliases_with_equal_values_are_accepted(path: Path, text: str, name: str) -> None:
    assert section(path, text, name).problems == []


def test_auto_ip_assignment_and_request_floating_ip_cannot_both_be_enabled(
    path: Path, snapshot: Snapshot
) -> None:
    [problem] = section(path, "[cloud/a]\nauto_ip_assignment=yes\nrequest_floating_ip=yes\n").problems
    assert problem.message == snapshot("auto_ip_assignment", f"{path}:2")


def test_later_file_takes_precedence_even_if_it_uses_a_key_alias(path: Path) -> None:
    later = path.with_name("later")
    path.write_text("[cluster/a]\nsetup=x\nsetup_provider=x\nimage=x\n")
    later.write_text("[cluster/a]\nimage_id=y\nsetup=y\n")
    found = Sections(read_files([path, later])).get("cluster/a")
    assert found is not None
    assert (found.text("setup"), found.text("image_id"), found.problems) == ("y", "y", [])


def test_unknown_references_in_userdata_are_preserved(path: Path) -> None:
    text = "[cloud/a]\nh=x\nimage_userdata=\n  #cloud-config\n  date +%(H)s %(h)s\n"
    found = section(path, text)
    assert found.text("image_userdata") == "\n#cloud-config\ndate +%(H)s x"
    assert found.problems == []


@pytest.mark.parametrize(
    ("written", "meant"),
    [("True", "no"), ("no", "yes"), ("perhaps", "perhaps")],
    ids=["yes", "no", "neither"],
)
def test_auto_ip_assignment_is_inverted_into_request_floating_ip(
    path: Path, written: str, meant: str
) -> None:
    found = section(path, f"[cloud/a]\nauto_ip_assignment={written}\n")
    assert found.text("request_floating_ip") == meant


def test_interpolation_limits_nesting_depth_but_not_the_number_of_references(path: Path) -> None:
    chain = "".join(f"k{i}=%(k{i + 1})s%(k{i + 1})s\n" for i in range(9))
    assert section(path, f"[cloud/a]\n{chain}k9=x\n").text("k0") == "x" * 512
    deeper = section(path, f"[cloud/a]\n{chain}k9=%(k10)s\nk10=%(k11)s\nk11=x\n")
    assert {problem.key for problem in deeper.problems} == {"k0"}  # k1 is ten levels deep
