"""A setting that would have protected data, money or access is an error if it is not read."""

import pytest

DEFAULT, KIND, CLUSTER = "[DEFAULT]", "[cluster/slurm/compute]", "[cluster/slurm]"
CLOUD, LOGIN, SETUP = "[cloud/here]", "[login/me]", "[setup/slurm]"
JOBS = "global_var_slurm_user_limits={cpu: 2}"
GRID = f"{SETUP}\nfrontend_groups=gridengine_master,gridengine_worker\ncompute_groups=gridengine_worker"


@pytest.mark.parametrize(
    ("section", "line", "advice"),
    [
        (DEFAULT, "lifetime=8h", "[cluster/NAME]"),
        (DEFAULT, "backup=s3:vault", "[cluster/NAME]"),
        (DEFAULT, "hourly_cost=1", "[cluster/NAME]"),
        (DEFAULT, "open_ports_from=192.0.2.0/24", "[cluster/NAME]"),
        (DEFAULT, "lifetme=8h", "'lifetime'"),
        (DEFAULT, "ttl=8h", "'lifetime'"),
        (KIND, "budget=50", CLUSTER),
        (KIND, "volumes=data:10:/data", CLUSTER),
        (KIND, "pause_when_idel=1h", "'pause_when_idle'"),
        (CLOUD, "volumes=data:10:/data", "[cluster/NAME]"),
        (CLOUD, "security_group=strict", "[cluster/NAME]"),
        (LOGIN, "budget=50", "[cluster/NAME]"),
        (SETUP, "pause_when_idle=auto", "[cluster/NAME]"),
        (SETUP, "global_var_lifetime=8h", "[cluster/NAME]"),
        (SETUP, "backups=s3:vault", "'backup'"),
        (SETUP, "common_user_memory=2G", "'global_var_common_user_memory'"),
        (SETUP, "slurm_user_limits={cpu: 2}", "'global_var_slurm_user_limits'"),
        (CLUSTER, "ssh_from=192.0.2.0/24", "[cloud/NAME]"),
        (CLUSTER, "idle_timeout=1h", "'pause_when_idle'"),
        (CLUSTER, "max_cost=50", "'budget'"),
        (CLUSTER, "frontend_volumes=data:10:/data", "unknown key"),
        (CLUSTER, "description=Lab\n lifetime=8h", "indentation"),
        ("[storage]", "volumes=data:10:/data", "[cluster/NAME]"),
        ("[clutser/slurm]", "lifetime=8h", "'cluster'"),
        ("[limits]", "budget=50", "invalid section name"),
    ],
)
def test_protective_setting_that_is_not_read_is_one_error(files, section, line, advice):
    configuration = files.read(files.good, extra=f"{section}\n{line}\n")
    (problem,) = files.lines(lambda: configuration.template("slurm"))
    assert problem.startswith(f"config.d/extra.conf:2: {section} {line.partition('=')[0]}: ")
    assert advice in problem
    for name in ("slurm", None):
        assert 2 in [item.at.line for item in configuration.problems(name)]
        assert 2 not in [item.at.line for item in configuration.warnings(name)]
    assert (configuration.cloud("here").type, configuration.storage().path) == ("toy", "")  # for `stop`


@pytest.mark.parametrize(
    "text",
    [
        f"{DEFAULT}\nlifetime=",
        f"{DEFAULT}\nbudget=physics\n{CLUSTER}\ndescription=Paid by %(budget)s",
        f"{DEFAULT}\nlifetime=8h\n{CLUSTER}\nlifetime=2h",
        f"{DEFAULT}\nopen_ports=443",
        f"{SETUP}\ncommon_users={{ada: 2001}}",
        f"{CLUSTER}\nboot_disk_type=fast",
        f"{CLUSTER}\nlifetime=8h\nlifetime=8h",
        f"{CLUSTER}\nlifetime=\nlifetime=8h",
        f"{CLUSTER}\ndescription=One\ndescription=Two",
        f"{CLUSTER}\ncompute_var_common_user_disk=none",
        f"{CLUSTER}\nglobal_var_slurm_accounting=no\nglobal_var_slurm_user_limits={{}}",
        f"{CLUSTER}\n{JOBS}\nfrontend_var_slurm_user_limits={{cpu: 4}}",
        f"{SETUP}\nlogin_groups=slurm_submit\nlogin_var_common_user_memory=2G",
        f"{GRID}\nglobal_var_common_user_processes=500",
        "[cluster/removed/compute]\nsecurity_group=strict",
    ],
)
def test_other_unread_settings_leave_the_template_usable(files, text):
    assert files.read(files.good, extra=text).template("slurm")


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        (f"{CLUSTER}\nvolumes=home:10:/home\nvolumes=data:10:/data", "in one key"),
        (f"{CLUSTER}\nlifetime=8h\nlifetime=80h", "overrides line 2"),
        (f"{CLUSTER}\nlifetime=8h\n{CLUSTER}\nlifetime=", "overrides line 2"),
        (f"{KIND}\nhourly_cost=2\nhourly_cost=1", "overrides line 2"),
        (f"{SETUP}\n{JOBS}\nglobal_var_slurm_user_limits={{gpu: 1}}", "overrides line 2"),
        (f"{CLUSTER}\ncompute_var_common_user_disk=5G", "without a node kind"),
        (f"{SETUP}\nlogin_var_common_user_memory=2G", "'login' is not defined"),
        (f"{CLUSTER}\nglobal_var_slurm_accounting=no\n{JOBS}", "slurm_accounting"),
        (f"{CLUSTER}\nglobal_var_slurm_conf={{AccountingStorageEnforce: qos}}\n{JOBS}", "'limits'"),
        (f"{GRID}\ncompute_var_common_user_processes=500", "only Slurm"),
    ],
)
def test_protective_setting_that_is_replaced_or_has_no_effect_is_one_error(files, text, advice):
    configuration = files.read(files.good, extra=text)
    for name in ("slurm", None):
        (problem,) = configuration.problems(name)
        assert (problem.at.line, advice in problem.message) == (text.count("\n") + 1, True)
        assert problem.at not in [warning.at for warning in configuration.warnings(name)]


@pytest.mark.parametrize(
    ("name", "text", "is_error"),
    [
        ("limits.cfg", f"{CLUSTER}\nbudget=50", True),
        ("mine/limits.conf", f"{SETUP}\n{JOBS}", True),
        ("limits.cfg", f"{CLUSTER}\nlifetime=8h", True),
        ("limits.cfg", f"{CLUSTER}\nlifetime=2h", False),
        ("lab.conf.2026-10-01", f"{CLUSTER}\nlifetime=8h", False),
        ("limits.cfg", f"{CLUSTER}\ndescription=Lab", False),
        ("limits.cfg", "[cluster/other]\nlifetime=8h", False),
        *(
            (name, f"{CLUSTER}\nbudget=50", False)
            for name in ("a.conf~", "#a.conf#", "a.conf.bak", "a.conf.bak2", "a.cfg.disabled", "old/a.conf")
        ),
    ],
)
def test_protective_setting_that_is_only_in_a_skipped_file_is_an_error(files, name, text, is_error):
    path = files.folder / "config.d" / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    problems = files.read(files.good, extra=f"{CLUSTER}\nlifetime=2h").problems("slurm")
    assert [str(problem.at) for problem in problems] == [f"{path}:2"] * is_error
