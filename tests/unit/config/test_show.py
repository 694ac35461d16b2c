"""A template's effective settings and their origins."""

import pytest
from tests.support.snapshots import Snapshot

from elasticluster._keys.masking import MASK
from elasticluster.exceptions import ConfigurationError, TemplateNotFound


@pytest.fixture
def explain_settings(files):
    """Return each setting's value and origin as strings, by section and key."""

    def explain_settings(text, name="slurm", **more):
        parts = files.read(text, **more).explain(name)
        return {
            part.name: {
                one.key: (one.value, str(one.origin).replace(f"{files.folder}/", "")) for one in part.settings
            }
            for part in parts
        }

    return explain_settings


def test_every_setting_is_shown_with_its_origin(explain_settings, files):
    assert explain_settings(files.good) == {
        "cloud/here": {
            "provider": ("toy", "config:2"),
            "region": ("north", "config:3"),
            "floating": (False, "default"),
        },
        "login/me": {
            "image_user": ("debian", "config:5"),
            "image_sudo": (True, "default"),
            "image_user_sudo": ("root", "default"),
            "user_key_name": ("elasticluster-key", "default"),
        },
        "setup/slurm": {"provider": ("ansible", "default")},
        "cluster/slurm": {
            "cloud": ("here", "config:10"),
            "login": ("me", "config:11"),
            "setup": ("slurm", "config:12"),
            "ssh_probe_timeout": (5.0, "default"),
            "start_timeout": (600.0, "default"),
            "start_failure": ("keep", "default"),
        },
        "cluster/slurm/frontend": {
            "frontend_nodes": (1, "config:15 [cluster/slurm]"),
            "frontend_groups": (["slurm_master"], "config:7 [setup/slurm]"),
            "image_id": ("debian-13", "config:13 [cluster/slurm]"),
            "flavor": ("small", "config:14 [cluster/slurm]"),
            "image_user": ("debian", "config:5 [login/me]"),
            "boot_disk_size": (10, "default"),
        },
        "cluster/slurm/compute": {
            "compute_nodes": (2, "config:16 [cluster/slurm]"),
            "compute_groups": (["slurm_worker"], "config:8 [setup/slurm]"),
            "image_id": ("debian-13", "config:13 [cluster/slurm]"),
            "flavor": ("small", "config:14 [cluster/slurm]"),
            "image_user": ("debian", "config:5 [login/me]"),
            "boot_disk_size": (10, "default"),
        },
    }


def test_per_node_kind_value_is_attributed_to_the_kind_section(explain_settings, files):
    text = f"{files.good}[cluster/slurm/compute]\nflavor=big\nboot_disk_size=20\n"
    compute = explain_settings(text)["cluster/slurm/compute"]
    assert compute["flavor"] == ("big", "config:18")
    assert compute["boot_disk_size"] == (20, "config:19")


def test_drop_in_value_is_attributed_to_its_file(explain_settings, files):
    found = explain_settings(files.good, later="[cluster/slurm]\nflavor=big\n")
    assert found["cluster/slurm/frontend"]["flavor"] == (
        "big",
        "config.d/later.conf:2 [cluster/slurm], overrides config:14",
    )


def test_default_section_values_are_shown_with_their_origin_where_they_apply(explain_settings, files):
    text = f"[DEFAULT]\nregion=south\nname=abc\n{files.good.replace('region=north', 'project_name=%(name)s')}"
    assert explain_settings(text)["cloud/here"] == {
        "provider": ("toy", "config:5"),
        "region": ("south", "config:2 [DEFAULT]"),
        "floating": (False, "default"),
        "project_name": ("abc", "config:6"),
    }


def test_origin_lists_referenced_environment_variables(explain_settings, files, monkeypatch):
    monkeypatch.setenv("MY_REGION", "west")
    monkeypatch.delenv("MY_ZONE", raising=False)
    lines = "region=%(where)s\nwhere=${MY_REGION}$MY_ZONE\nproject_name=none"
    text = files.good.replace("region=north", lines).replace("provider=toy", "provider=free")
    cloud = explain_settings(text)["cloud/here"]
    assert cloud["region"] == ("west$MY_ZONE", "config:3 with $MY_REGION")
    assert cloud["where"] == ("west$MY_ZONE", "config:4 with $MY_REGION")
    assert cloud["project_name"] == ("none", "config:5")


def test_legacy_key_is_shown_with_its_old_and_current_names(explain_settings, files):
    text = files.good.replace("setup=slurm\n", "setup_provider=slurm\n").replace(
        "compute_nodes=2", "compute=2"
    )
    text = text.replace("region=north", "region=north\ntenant_name=hpc\nauto_ip_assignment=no")
    found = explain_settings(text.replace("provider=toy", "provider=free"))
    assert found["cluster/slurm"]["setup"] == ("slurm", "config:14 setup_provider")
    assert found["cluster/slurm/compute"]["compute_nodes"] == (2, "config:18 [cluster/slurm] compute")
    assert found["cloud/here"]["project_name"] == ("hpc", "config:4 tenant_name")
    assert found["cloud/here"]["request_floating_ip"] == ("yes", "config:5 auto_ip_assignment")


def test_effective_variables_are_shown_per_node_kind(explain_settings, files):
    text = files.good.replace(
        "[cluster/slurm]\n", "global_var_size=1\ncompute_var_size=2\n[cluster/slurm]\nglobal_var_size=3\n"
    )
    found = explain_settings(text)
    assert found["cluster/slurm/frontend"]["frontend_var_size"] == (
        "3",
        "config:12 [cluster/slurm] global_var_size",
    )
    assert found["cluster/slurm/compute"]["compute_var_size"] == ("2", "config:10 [setup/slurm]")
    assert set(found["setup/slurm"]) == {"provider"}


def test_interpolated_secrets_are_masked(explain_settings, files, monkeypatch):
    monkeypatch.setenv("MY_TOKEN", "token12345")
    text = "[DEFAULT]\ndb_password=hunter22\n" + files.good.replace(
        "region=north", "region=x-%(db_password)s\npassword=abcdef\nproject_name=$MY_TOKEN"
    ).replace(
        "[cluster/slurm]\n", "global_var_api_token=xyz\nglobal_var_url=http://u:abcdef@h/\n[cluster/slurm]\n"
    )
    found = explain_settings(text)
    assert found["cloud/here"]["region"][0] == f"x-{MASK}"
    assert found["cloud/here"]["password"] == (MASK, "config:6")
    assert found["cloud/here"]["project_name"] == (MASK, "config:7 with $MY_TOKEN")
    assert found["cluster/slurm/compute"]["compute_var_api_token"][0] == MASK
    assert found["cluster/slurm/compute"]["compute_var_url"][0] == f"http://u:{MASK}@h/"
    assert not any(secret in str(found) for secret in ("hunter22", "abcdef", "token12345", "xyz"))


def test_short_secret_is_masked_only_where_interpolated(explain_settings, files, monkeypatch):
    monkeypatch.setenv("MY_PASS", "debian")
    text = files.good.replace(
        "[cluster/slurm]\n",
        "global_var_db_password=debian\nglobal_var_q=a%(global_var_db_password)s\n"
        "global_var_r=b$MY_PASS\n[cluster/slurm]\n",
    )
    compute = explain_settings(text)["cluster/slurm/compute"]
    assert compute["compute_var_q"][0] == f"a{MASK}"
    assert compute["compute_var_r"][0] == f"b{MASK}"
    assert (compute["image_user"][0], compute["image_id"][0]) == ("debian", "debian-13")


def test_unknown_libcloud_keys_are_masked(explain_settings, files):
    text = files.good.replace("provider=toy", "provider=libcloud\ndriver_name=exoscale\nkey=abc\nticket=def")
    cloud = explain_settings(text.replace("region=north\n", ""))["cloud/here"]
    assert {name: value for name, (value, _) in cloud.items()} == {
        "provider": "libcloud",
        "driver_name": MASK,
        "key": MASK,
        "ticket": MASK,
    }


def test_key_that_references_a_secret_is_also_secret(files):
    text = files.good.replace(
        "[cluster/slurm]\n",
        "global_var_db_password=abc\nglobal_var_q=a%(global_var_db_password)s\n[cluster/slurm]\n",
    )
    names = files.read(text).secret_names("slurm")
    assert {"compute_var_db_password", "compute_var_q"} <= names
    assert "image_id" not in names


def test_showing_the_settings_of_an_invalid_template_raises_configuration_error(files, snapshot: Snapshot):
    configuration = files.read(files.good.replace("flavor=small", "flavour=small"))
    with snapshot.raises(ConfigurationError, "[cluster/slurm]", "flavour"):
        configuration.explain("slurm")


def test_showing_the_settings_of_an_unknown_template_raises_template_not_found(files, snapshot: Snapshot):
    with snapshot.raises(TemplateNotFound, "slurn"):
        files.read(files.good).explain("slurn")


def test_long_valid_reference_chain_can_be_shown(explain_settings, files):
    chain = "".join(f"a{n}=%(a{n + 1})s\n" for n in range(11, 0, -1))
    text = files.good.replace("region=north", f"a12=x\n{chain}region=%(a1)s")
    assert explain_settings(text)["cloud/here"]["region"][0] == "x"


def test_secret_interpolated_into_a_default_section_value_is_masked(explain_settings, files):
    text = files.good.replace("region=north", "region=north\npassword=hunter22")
    for section in ("[login/me]", "[setup/slurm]", "[cluster/slurm]"):
        text = text.replace(section, f"{section}\nproject_name=")
    settings = explain_settings(f"{text}[DEFAULT]\nproject_name=a-%(password)s")
    assert settings["cloud/here"]["project_name"][0] == f"a-{MASK}"
