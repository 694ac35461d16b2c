"""`common_mounts` on a node, in a mount namespace with its own /etc and /home."""

import shutil
import subprocess

import pytest
from tests.support.playbooks.local_play import ROLES, play, step
from tests.support.playbooks.programs import install

pytestmark = [pytest.mark.integration, pytest.mark.requires("root")]

ROOT_LINE = "LABEL=root / ext4 defaults 0 1\n"
OURS = "defaults,comment=elasticluster"
PREPARE = f"""
mount --bind etc /etc; mount --bind home /home; PATH=$PWD/bin:$PATH
add() {{ sh {ROLES}/common/files/mount.sh "$@"; }}
keep() {{ sh {ROLES}/common/files/unmount.sh "$@"; }}
"""
SQUASHED = "setpriv --bounding-set=-dac_override,-dac_read_search"  # as root is on an NFS client


@pytest.fixture
def node(tmp_path):
    """Return a function that runs a script, and returns its output and the added fstab entries."""
    for name in ("etc/elasticluster/mounts", "home", "bin", "share"):
        (tmp_path / name).mkdir(parents=True)
    shutil.copytree("/etc/alternatives", tmp_path / "etc/alternatives", symlinks=True)
    (tmp_path / "etc/fstab").write_text(ROOT_LINE)
    install(tmp_path / "bin", "systemctl", "")

    def run(script):
        command = ["unshare", "--mount", "sh", "-ec", f"exec 2>&1\n{PREPARE}{script}"]
        done = subprocess.run(command, cwd=tmp_path, stdout=subprocess.PIPE, text=True, check=False)
        assert done.returncode == 0, done.stdout
        return done.stdout, (tmp_path / "etc/fstab").read_text().removeprefix(ROOT_LINE).splitlines()

    return run


def test_mount_point_that_root_cannot_create_is_explained_and_gets_no_fstab_entry(node):
    output, entries = node(f"""
        install -d -m 0700 -o 1000 /home/me
        if {SQUASHED} sh {ROLES}/common/files/mount.sh tmpfs /home/me/data tmpfs rw; then exit 1; fi""")
    assert entries == []
    assert "create the directory on the server" in output


def test_failed_mount_leaves_the_previous_fstab_entry(node):
    _, entries = node("""
        add tmpfs /home/data tmpfs size=1m; umount /home/data
        if add tmpfs /home/data tmpfs size=nonsense; then exit 1; fi""")
    assert entries == ["tmpfs /home/data tmpfs size=1m 0 0"]


def test_mount_options_are_passed_on_standard_input(node):
    """They may hold a secret, and sudo logs its arguments."""
    assert step("Mount external file systems")["elasticluster_script"].keys() == {"name", "stdin"}
    line = r"my\040data /home/data tmpfs size=1m"
    output, entries = node(f"for _ in 1 2; do printf %s '{line}' | add; done; findmnt -no SOURCE /home/data")
    assert (output.splitlines(), entries) == (["changed", "my data"], [f"{line} 0 0"])


def test_only_our_unlisted_mounts_are_removed(node, tmp_path):
    (tmp_path / "etc/elasticluster/mounts/old.credentials").touch()
    output, entries = node(f"""
        for name in old old/inner kept; do add $PWD/share /home/$name none bind,{OURS}; done >/dev/null
        add $PWD/share /home/theirs none bind >/dev/null
        keep /home/kept; echo again; keep /home/kept
        findmnt -rno TARGET | grep ^/home/""")
    assert output.split() == ["changed", "changed", "again", "/home/kept", "/home/theirs"]
    assert [entry.split()[1] for entry in entries] == ["/home/kept", "/home/theirs"]
    assert not [*(tmp_path / "etc/elasticluster/mounts").iterdir()]


def test_unlisted_mount_stays_until_the_next_boot_if_it_is_busy_or_in_memory(node):
    output, entries = node(f"""
        add $PWD/share /home/busy none bind,{OURS}; add tmpfs /home/memory tmpfs {OURS}
        echo result >/home/memory/file; exec 9>/home/busy/file
        keep; mountpoint /home/busy; cat /home/memory/file""")
    assert entries == []
    warned = [line.split()[1] for line in output.splitlines() if line.startswith("warning")]
    assert (warned, output.split()[-1]) == (["/home/memory", "/home/busy"], "result")


def test_one_node_prepares_shared_volumes_even_if_the_unused_home_server_is_unknown(tmp_path):
    facts = {"common_shared_home": "volume", "common_home_server": "nfs001"}
    check = [
        "common_volume_server in elasticluster.nodes",
        "common_creates_homes == (inventory_hostname == common_volume_server)",
    ]
    done = play(tmp_path, {"ansible.builtin.set_fact": facts}, {"ansible.builtin.assert": {"that": check}})
    assert done.returncode == 0, done.stdout + done.stderr


def test_server_creates_the_workers_mount_points_in_exported_directories(tmp_path):
    volume = tmp_path / "volume"
    lines = [f"nas:/a {path} nfs rw" for path in (volume / "a", tmp_path / "volume2/b")]
    facts = {"common_mounts": f"{{{{ {lines} if inventory_hostname == 'big001' else [] }}}}"}
    create = step("Create the mount points in exported directories")
    done = play(
        tmp_path,
        {"ansible.builtin.set_fact": {**facts, "common_shared_volumes": [str(volume)]}},
        step("Determine whether the node mounts /home"),
        {"when": step("Set up the NFS server")["when"], "block": [create]},
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert ((volume / "a").is_dir(), (tmp_path / "volume2").exists()) == (True, False)


@pytest.mark.parametrize(
    ("state", "server", "verb"),
    [
        ("inactive", "former", "start"),
        ("activating", "former", "restart"),
        ("activating", "current", "start"),
        ("active", "former", "start"),
    ],
)
def test_only_an_attempt_to_mount_a_former_home_server_is_abandoned(node, tmp_path, state, server, verb):
    systemctl = f"""case $1 in
        is-active) [ "$2" = --quiet ] || echo {state}; [ {state} = active ] ;;
        show) echo {server}:/home ;;
        *start) echo "$1" ;;
    esac"""
    install(tmp_path / "bin", "systemctl", systemctl)
    install(tmp_path / "bin", "findmnt", "")
    output, _ = node(f"sh {ROLES}/common/files/mount-home.sh current:/home")
    assert output.split() == ([verb] if state == "active" else ["changed", verb])


def test_local_file_system_does_not_pass_for_the_shared_home(node):
    output, _ = node(f"if sh {ROLES}/common/files/mount-home.sh current:/home; then exit 1; fi")
    assert "this node has its own file system there" in output
