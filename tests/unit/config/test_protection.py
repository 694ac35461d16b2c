"""A setting that would have protected data, money or access is an error if it is not read."""

import pytest

DEFAULT, KIND, CLUSTER = "[DEFAULT]", "[cluster/slurm/compute]", "[cluster/slurm]"
CLOUD, LOGIN, SETUP = "[cloud/here]", "[login/me]", "[setup/slurm]"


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
        "[cluster/removed/compute]\nsecurity_group=strict",
    ],
)
def test_other_unread_settings_leave_the_template_usable(files, text):
    assert files.read(files.good, extra=text).template("slurm")
