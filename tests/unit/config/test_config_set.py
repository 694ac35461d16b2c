"""`config set`, `config unset` and `config edit` on the files that people have."""

import errno
import io
import os
import threading
from pathlib import Path

import pytest
from tests.support.config_home import CLUSTER, SHARED, Home

import elasticluster
from elasticluster.config.configuration import Configuration
from elasticluster.config.edit import editable_file
from elasticluster.config.edit.editor import TemplateEditor
from elasticluster.exceptions import ConfigurationError

GENERATED = (SHARED + CLUSTER).format(name="lab").replace("local", "lab")
GENERATED = GENERATED.replace("/slurm", "/lab").replace("=slurm\n", "=lab\n")


@pytest.fixture
def home(tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setattr(os, "fsync", lambda _: None)
    monkeypatch.setattr("elasticluster.conf._preflight._check_setup", lambda _: [])  # it runs Ansible
    monkeypatch.chdir(tmp_path)
    return Home(tmp_path / ".elasticluster", capsys)


def test_shared_section_is_copied_only_for_a_key_that_needs_it(home):
    other, main_file = home.template("a"), home.main.read_text()
    output = home.run("set b image_user=me lifetime=8h")
    assert ("is shared with a" in output, "[login/b]" in home.drop_in.read_text()) == (True, False)
    output = home.run("set b compute_groups+=conda")
    assert "own copy, [setup/b]" in output
    assert f"compute.groups: slurm_worker -> slurm_worker,conda  # {home.drop_in}:14" in output
    assert home.template("b").setup.args["groups"]["compute"] == ["slurm_worker", "conda"]
    assert (home.template("a"), home.main.read_text()) == (other, main_file)
    assert "Nothing was changed" in home.run("set b compute_groups+=conda lifetime=8h")


def test_copy_in_another_directory_keeps_its_paths_and_given_paths_are_absolute(home):
    for path in (home.main.with_name("extra.yml"), Path("first.yml")):
        path.write_text("- hosts: all\n")
    home.main.write_text(home.main.read_text().replace("[setup/slurm]", "[setup/slurm]\nafter=extra.yml"))
    home.run("set b before=first.yml")
    arguments = home.template("b").setup.args
    assert arguments["after"] == str(home.main.with_name("extra.yml"))
    assert arguments["before"] == str(Path("first.yml").absolute())


def test_unset_undoes_set(home):
    before = home.read_files()
    home.run("set b lifetime=8h compute.flavor=2cpu-4ram")
    assert "compute.flavor: 2cpu-4ram -> 1cpu-2ram" in home.run("unset b compute.flavor lifetime")
    assert home.read_files() == before


def test_unset_removes_a_whole_kind(home):
    home.run("set b compute_groups+=conda")
    before = home.read_files()
    home.run("set b big_nodes=2 big_nodes_min=1 big_groups=slurm_worker big.flavor=2cpu-4ram big_var_site=x")
    output = home.run("unset b big")
    assert ("WARNING" in output, "big.flavor: 2cpu-4ram -> (unset)" in output) == (False, True)
    assert home.read_files() == before


def test_unset_of_a_kind_does_not_copy_a_shared_setup(home):
    home.run("unset b compute")
    assert home.drop_in.read_text() == CLUSTER.format(name="b").replace("compute_nodes=2\n", "")
    assert [*home.template("a").kinds] == ["frontend", "compute"]


@pytest.mark.parametrize(
    ("setting", "advice"),
    [
        ("image_id=ubuntu-24.04", "image_id=ubuntu:24.04"),
        ("compute.image_id=rocky-9", "compute.image_id=rockylinux/rockylinux:9"),
        ("compute.image_id=debian-13", ""),
        ("image_id=ubuntu:24.04", ""),
    ],
)
def test_release_name_gets_the_spelling_of_the_cloud(home, setting, advice):
    output = home.run(f"set b {setting}")
    assert ("WARNING" in output, advice in output) == (bool(advice), True)


@pytest.mark.parametrize(
    ("entry", "advice"),
    [
        ("ssh-ed25519 AAAAC3Nza ada@laptop", "common_user_keys"),
        ("ada:ada.pub", "common_user_keys"),
        ("roster.csv", "without brackets"),
        ("ada@example.pub", ""),
        ("Ada Lovelace", ""),
    ],
)
def test_guest_that_is_a_key_or_a_file_is_reported(home, entry, advice):
    output = home.run(f"set b 'global_var_common_guests+={entry}'")
    assert ("WARNING" in output, advice in output) == (bool(advice), True)


def test_unset_removes_the_values_that_a_later_file_overrides(home):
    home.main.write_text(home.main.read_text() + "[cluster/b]\nlifetime=1h\n")
    home.drop_in.write_text(home.drop_in.read_text() + "lifetime=2h\n")
    home.run("unset b lifetime")
    assert not home.template("b").limits.lifetime


def test_invalid_template_can_be_corrected_one_key_at_a_time(home):
    home.drop_in.write_text(home.drop_in.read_text() + "flavour=x\nlifetime=soon\n")
    assert "lifetime" in home.run("unset b flavour").partition("still invalid")[2]
    home.run("set b lifetime=later", 78)
    assert "WARNING" not in home.run("set b lifetime=1h")


def test_new_list_item_keeps_references_and_comments(home, monkeypatch):
    monkeypatch.setenv("TOOL", "bwa")
    lines = "tool=git\nglobal_var_common_packages =\n\t%(tool)s\n\t# why\n\t$TOOL\n"
    home.drop_in.write_text(home.drop_in.read_text() + lines)
    home.run("set b global_var_common_packages+=vim")
    assert home.drop_in.read_text().endswith(f"{lines}\tvim\n")
    home.run("set b global_var_common_packages-=git")
    assert home.drop_in.read_text().endswith("=\n\t# why\n\t$TOOL\n\tvim\n")
    home.run("set b global_var_common_packages-=bwa", 2)


@pytest.mark.parametrize(
    ("line", "code", "named"),
    [
        ("set b lifetime=1h compute_nodes=many", 78, "compute.nodes"),
        ("set b flavour=x", 78, "'flavor'"),
        ("set b disk=100", 2, "`disk` would have no effect"),
        ("set b common_pakages=git", 2, "did you mean 'common_packages'"),
        ("set b compute.lifetime=1h", 78, "[cluster/b]"),
        ("set b comptue.flavor=x", 2, "'compute'"),
        ("set b comptue_groups+=conda", 2, "'compute'"),
        ("set b gpu_groups=slurm_worker", 2, "gpu.nodes"),
        ("set b gpu_var_common_packages=git", 2, "gpu.nodes"),
        ("set b compute_flavor=2cpu-4ram", 2, "'flavor' in [cluster/b/compute] (compute.flavor)"),
        ("set b frontend.grops+=conda", 2, "'frontend.groups'"),
        ("set b nodes_max=2", 2, "'compute.nodes_max'"),
        ("set b big_one.nodes=2", 2, "Invalid node kind 'big_one'"),
        ("set b comptue.slurm_features=x", 2, "'compute'"),
        ("set b site=zurich", 2, "unknown key"),
        ("set b region=eu-west-1", 2, "ec2_region"),
        ("set b users+=ada", 2, "'common_guests'"),
        ("set b global_var_common_packages=+git", 2, "`common_packages+="),
        ("set b global_var_common_guests=3 global_var_common_guests+=ada", 2, "current value"),
        ("set b 'global_var_common_guests+={name: ada, key: ada.pub}'", 2, "dictionary"),
        ("set b gpu_nodes=1", 78, "gpu.groups"),
        ("set b budget=5", 78, "hourly_cost"),
        ("set b compute_groups-=conda", 2, "'conda'"),
        ("set b flavor+=x", 2, "not a list"),
        ("set b 'description=one\n# two'", 2, "`description`"),
        ("set b global_var_db_password=hunter2", 2, "config set b global_var_db_password=-"),
        ("set b global_var_mirror=http://me:hunter2@host", 2, "secret"),
        ("set b lifetime hunter2", 2, "number 1"),
        ("set lifetime=1h", 2, "TEMPLATE"),
        ("set c lifetime=1h", 66, "Templates: a, b"),
        ("unset b flavor", 78, "flavor"),
        ("unset b ssh_to", 2, "`ssh_to`"),
        ("unset b compute.flavor", 2, "[cluster/b]"),
        ("check b lifetime=1h", 2, "no further"),
    ],
)
def test_rejected_command_names_the_cause_and_changes_nothing(home, line, code, named):
    output = home.run(line, code)
    assert (named in output, "hunter2" in output) == (True, False), output


def test_secret_goes_to_a_private_file_and_is_not_shown(home, monkeypatch):
    before = home.read_files()
    monkeypatch.setattr("sys.stdin", io.StringIO("hunter2 100%(x)s #$\r\n"))
    output = home.run("set a global_var_db_password=-")
    (created,) = home.read_files().keys() - before
    assert (created.stat().st_mode & 0o777, home.main.read_bytes()) == (0o600, before[home.main])
    assert home.template("a").setup.args["environment_vars"]["compute"] == {
        "db_password": "hunter2 100%(x)s #$"
    }
    assert "hunter2" not in output + home.run("unset a global_var_db_password")
    assert b"hunter2" not in created.read_bytes()


def test_copied_secret_stays_private(home):
    home.main.write_text(
        home.main.read_text().replace("[setup/slurm]", "[setup/slurm]\nglobal_var_token=hunter2")
    )
    home.drop_in.chmod(0o644)
    home.run("set b compute_groups+=conda")
    holders = {path for path, content in home.read_files().items() if b"hunter2" in content} - {home.main}
    assert [path.stat().st_mode & 0o777 for path in holders] == [0o600]


def test_environment_variable_may_stand_for_a_secret_but_may_not_alter_one(home, monkeypatch):
    monkeypatch.setenv("WORD", "hunter2")
    assert "hunter2" not in home.run("set a global_var_token=$WORD global_var_url=http://me:${WORD}@host")
    assert "global_var_token=$WORD\n" in home.main.read_text()
    monkeypatch.setattr("sys.stdin", io.StringIO("pass$WORD"))
    home.run("set a global_var_token=-", 2)


def test_read_only_file_is_overridden_by_a_drop_in(home):
    home.main.chmod(0o444)
    content = home.main.read_bytes()
    assert "read-only" in home.run("set a compute_nodes=3 compute_groups+=conda")
    assert (home.template("a").kinds["compute"].count, home.main.read_bytes()) == (3, content)
    assert "read-only" in home.run("unset a compute_nodes", 78)


@pytest.mark.parametrize("link", [os.symlink, os.link])
def test_links_and_permissions_are_kept(home, link):
    original = home.drop_in.rename(Path("dotfile").absolute())
    original.chmod(0o640)
    link(original, home.drop_in)
    for line, expected in (("set b lifetime=8h", "=2\nlifetime=8h\n"), ("unset b lifetime", "nodes=2\n")):
        home.run(line)
        assert original.read_text().endswith(expected)
    assert (original.samefile(home.drop_in), original.stat().st_mode & 0o777) == (True, 0o640)


@pytest.mark.parametrize("error", [OSError(errno.ENOSPC, "No space left"), KeyboardInterrupt()])
def test_failure_at_the_second_file_restores_the_first(home, monkeypatch, error):
    home.main.write_text(SHARED)
    before, replace_file = home.read_files(), editable_file._replace_file

    def fail_on_drop_in(path, *arguments):
        if path == home.drop_in:
            assert home.main.read_text() != SHARED
            raise error
        replace_file(path, *arguments)

    monkeypatch.setattr(editable_file, "_replace_file", fail_on_drop_in)
    with pytest.raises((ConfigurationError, KeyboardInterrupt)):
        elasticluster.set_config("b", {"compute_groups+": "conda", "lifetime": "1h"})
    assert home.read_files() == before


def test_simultaneous_commands_keep_each_others_changes(home):
    def add(name):
        elasticluster.set_config("b", {"global_var_common_packages+": name})

    threads = [threading.Thread(target=add, args=[name]) for name in "wxyz"]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    packages = home.template("b").setup.args["environment_vars"]["compute"]["common_packages"]
    assert sorted(packages.split(",")) == [*"wxyz"]


def test_file_that_another_program_has_changed_is_not_overwritten(home):
    editor = TemplateEditor(Configuration.read(home.main).document, "b")
    editor.unset("compute_nodes")
    home.drop_in.write_text("# saved by an editor\n")
    with pytest.raises(ConfigurationError, match=r"b\.conf"):
        editor.save()
    assert home.drop_in.read_text() == "# saved by an editor\n"


def test_edit_opens_the_file_of_the_template_and_checks_it(home, monkeypatch):
    monkeypatch.setenv("EDITOR", "false")
    monkeypatch.setenv("VISUAL", "echo lifetime=1h >>")
    assert "lifetime: (unset) -> 1h" in home.run("edit b")
    monkeypatch.setenv("VISUAL", "echo budget=much >>")
    assert f"{home.drop_in}:10" in home.run("edit b", 78)
    monkeypatch.setenv("VISUAL", r"printf '[login/local]\nimage_user=me\n' >>")
    assert "also changed b" in home.run("edit a")
    monkeypatch.delenv("VISUAL")
    assert str(home.main) in home.run("edit", 1)


@pytest.mark.parametrize(
    ("pasted", "changed", "remedy"),
    [
        ("[cluster/a]\nlifetime=1h", "a", "[cluster/lab]"),
        ("[cluster/b/compute]\nflavor=large", "b", "[cluster/lab/compute]"),
        ("[setup/slurm]\ncompute_groups=slurm_worker,conda", "a, b", "[setup/lab]"),
        ("[DEFAULT]\nstart_timeout=900", "a, b", "[cluster/lab]"),
        (CLUSTER.format(name="a") + "lifetime=1h", "a", "[cluster/lab]"),
        (CLUSTER.format(name="new") + "[cluster/new/compute]\nflavor=large", "", ""),
    ],
)
def test_section_that_changes_another_template_is_reported(home, pasted, changed, remedy):
    path = home.drop_in.with_name("lab.conf")
    path.write_text(f"{GENERATED}{pasted}\n")
    configuration = Configuration.read(home.main)
    for template in ("lab", changed[:1] or "new", None):
        warnings = configuration.warnings(template)
        assert [str(warning.at) for warning in warnings] == ([f"{path}:16"] if changed else [])
        assert all(f"changes {changed}," in item.message and remedy in item.message for item in warnings)


def test_edit_that_removes_the_last_workers_warns_with_a_command_that_restores_them(home):
    for edit in ("set b compute.groups=conda", "unset b compute"):
        warning = home.run(edit).partition("jobs of slurm any more")[2].splitlines()[0]
        assert "any more" not in home.run(warning.partition(" config ")[2])
        assert "slurm_worker" in home.template("b").setup.args["groups"]["compute"]
    assert "any more" not in home.run("set b frontend.groups+=slurm_worker compute.groups=conda")


def test_kind_can_be_removed_after_its_count(home):
    home.run("set b big.nodes=2 big.groups=slurm_worker big.flavor=2cpu-4ram")
    home.run("unset b big.nodes")
    home.run("unset b big")
    assert "big" not in home.drop_in.read_text()


def test_unsetting_a_key_of_a_misspelled_kind_names_the_kind(home):
    assert "no node kind 'frontnd'; did you mean 'frontend'?" in home.run("unset b frontnd.flavor", 2)


@pytest.mark.parametrize(("setting", "code"), [("common_user_disk=5G", 78), ("common_users={ada: 2001}", 0)])
def test_setting_that_misses_the_home_server_is_reported(home, setting, code):
    assert "frontend, which serves /home" in home.run(f"set b 'compute.{setting}'", code)
    assert "WARNING" not in home.run(f"set a '{setting}'")
    assert "serves /home" not in home.run(f"set b 'compute.{setting}' common_shared_home=none")


def test_advice_never_adds_a_second_controller(home):
    output = home.run("set b 'compute.slurm_user_limits={cpu: 2}'", 78)
    assert ("use frontend.slurm_user_limits instead" in output, "compute.groups" in output) == (True, False)


def test_adding_a_name_to_a_count_of_guests_advises_commands_that_keep_them(home):
    home.run("set b common_guests=30")
    output = home.run("set b common_guests+=ada", 2)
    assert all(text in output for text in ("common_guests=31", "common_users+="))


def test_partition_warning_has_advice_if_there_are_no_workers(home):
    output = home.run("set b compute.groups=conda 'slurm_partitions+=a: {Nodes: big}'")
    assert "or add a kind to 'slurm_worker'" in output
