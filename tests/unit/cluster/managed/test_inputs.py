"""The local files and settings that go to the frontend with the autoscaler, and those that must not."""

import io
import json
import tarfile
import tomllib
from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from elasticluster.cluster._frontend.bundle import LOCKS, Bundle, bundle_software
from elasticluster.cluster._frontend.maintenance import build_bootstrap, find_proxy
from elasticluster.config import inputs
from elasticluster.config.inputs import check_inputs, find_inputs, find_problems, relocate
from elasticluster.exceptions import ConfigurationError
from elasticluster.model import ClusterRecord, ComponentRef, Login, NodeRecord, NodeSpec
from elasticluster.providers.bundled import EXTRAS
from elasticluster.setup.settings import SITE
from elasticluster.setup.systems import ROLES

ROOT = Path(__file__).parents[4]
CLOUD = ComponentRef(type="ec2_boto", args={"ec2_secret_key": "a-secret-of-the-user"})


def build_setup(variables=None, **args):
    args = {"groups": {}, "environment_vars": {"compute": variables or {}}, **args}
    return ComponentRef(type="ansible", args=args, section="mine")


def build_record(setup, user="debian", **fields):
    node = NodeRecord(name="n001", spec=NodeSpec(kind="n", image_id="i", image_user=user, flavor="f"))
    return ClusterRecord(uuid="u", name="c", template="t", cloud=CLOUD, setup=setup, nodes=(node,), **fields)


def create(directory, files):
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)


def list_names(setup, directory):
    return {str(path.relative_to(directory)) for path in find_inputs(setup).files}


def test_only_files_used_by_the_playbook_are_copied_to_the_frontend(tmp_path):
    playbook = """
    # see config
    - import_playbook: ../shared/first.yml
    - hosts: all
      roles: [beside]
      tasks:
        - copy: {src: "{{ playbook_dir }}/motd.txt", dest: /etc/motd}
        - copy: src=data/ dest=/srv/storage/
        - debug: {msg: storage}
    """
    used = {
        "conf/after.yml": playbook,
        "shared/first.yml": "- import_playbook: ../conf/after.yml",
        "shared/templates/a.j2": "",
        "conf/motd.txt": "",
        "conf/data/one": "",
        "conf/beside/tasks/main.yml": "",
        "conf/roles/mine/tasks/main.yml": "",
        "conf/group_vars/all.yml": "",
    }
    create(tmp_path, {**used, "conf/config": "", "conf/storage/c.key": "", "conf/roles/.git/HEAD": ""})
    assert list_names(build_setup(after=f"{tmp_path}/conf/after.yml"), tmp_path) == used.keys()


def test_bundled_playbook_is_not_copied_to_the_frontend():
    assert not find_inputs(build_setup(playbook_path=str(SITE))).files


def test_files_in_a_directory_with_a_symlink_loop_are_listed_once(tmp_path):
    create(tmp_path, {"roles/a/tasks/main.yml": ""})
    (tmp_path / "roles/a/loop").symlink_to(tmp_path / "roles")
    assert list_names(build_setup(ansible_roles_path=f"{tmp_path}/roles"), tmp_path) == {
        "roles/a/tasks/main.yml"
    }


def test_file_paths_in_variables_are_rewritten_to_the_copies_on_the_frontend(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    create(tmp_path, dict.fromkeys(["a.deb", "a.deb.2", "ca.pem", "list", "vars.yml", "roles/x"], ""))
    on_nodes = {
        "own_shell": "/bin/sh",
        "slurm_conf": f"{{Prolog: {tmp_path}/a.deb.2}}",
        "own_text": "~" * 999,
    }
    variables = {
        "slurm_packages": f"munge, {tmp_path}/a.deb",
        "common_ca_certificate": "~/ca.pem",
        "own_lists": '["~/list"]',
        **on_nodes,
    }
    setup = build_setup(
        variables,
        ansible_roles_path=f"{tmp_path}/roles:/missing",
        ansible_extra_args=f"-e @{tmp_path}/vars.yml",
        storage_path=str(tmp_path),
    )
    assert list_names(setup, tmp_path) == {"a.deb", "ca.pem", "list", "vars.yml", "roles/x"}

    paths = {text: f"/copy/{path.name}" for text, path in find_inputs(setup).named.items()}
    moved = {
        "slurm_packages": "munge, /copy/a.deb",
        "common_ca_certificate": "/copy/ca.pem",
        "own_lists": '["/copy/list"]',
        **on_nodes,
    }
    expected = build_setup(
        moved, ansible_roles_path="/copy/roles:/missing", ansible_extra_args="-e @/copy/vars.yml"
    )
    assert relocate(setup, paths) == expected


@pytest.mark.parametrize("content", ["a-secret-of-the-user", "the private key", "$ANSIBLE_VAULT;1.1;AES256"])
@pytest.mark.parametrize("padding", [0, 2**21])
def test_file_containing_a_secret_is_rejected_without_leaking_it(tmp_path, content, padding):
    text = "\n" * padding + f"x: {content}\n"
    create(tmp_path, {"roles/a/vars/main.yml": text, "roles/a/empty": "", "key": "the private key\n"})
    found = find_inputs(build_setup(ansible_roles_path=f"{tmp_path}/roles"))
    with pytest.raises(ConfigurationError, match=f"{tmp_path}/roles/a/vars/main.yml") as error:
        check_inputs(found, CLOUD, f"{tmp_path}/key")
    assert content not in str(error.value)


SECRET = "made-up/Secret+0123456789"  # noqa: S105
PEM = f"-----BEGIN PRIVATE KEY-----\n{'A' * 64}\n{SECRET}\nAA==\n-----END PRIVATE KEY-----\n"
CLOUDS_YAML = f"clouds:\n  site:\n    auth: {{username: some-user, password: '{SECRET}'}}\n"


@pytest.mark.parametrize(
    ("cloud", "variable", "name", "content"),
    [
        ("ec2_boto", "AWS_SECRET_ACCESS_KEY", "", ""),
        ("ec2_boto", "AWS_SESSION_TOKEN", "", ""),
        ("ec2_boto", "EC2_SECRET_KEY", "", ""),
        ("ec2_boto", "", ".aws/credentials", f"[default]\naws_secret_access_key = {SECRET}\n"),
        ("ec2_boto", "", ".aws/config", f"[profile work]\nregion=some-user\naws_session_token={SECRET}\n"),
        ("ec2_boto", "AWS_SHARED_CREDENTIALS_FILE", "a [b]", f"[work]\naws_secret_access_key={SECRET}\n"),
        ("ec2_boto", "AWS_WEB_IDENTITY_TOKEN_FILE", "token", f"{SECRET}\n"),
        ("ec2_boto", "", ".aws/cli/cache/a.json", json.dumps({"Credentials": {"SecretAccessKey": SECRET}})),
        ("google", "GOOGLE_APPLICATION_CREDENTIALS", "key.json", json.dumps({"private_key": PEM})),
        (
            "google",
            "",
            ".config/gcloud/application_default_credentials.json",
            json.dumps({"refresh_token": SECRET, "token_uri": "some-user"}),
        ),
        ("openstack", "OS_PASSWORD", "", ""),
        ("openstack", "OS_APPLICATION_CREDENTIAL_SECRET", "", ""),
        ("openstack", "", ".config/openstack/clouds.yaml", CLOUDS_YAML),
        ("openstack", "OS_CLIENT_SECURE_FILE", "secure", CLOUDS_YAML),
    ],
    ids=lambda value: "" if SECRET in value else value,
)
def test_file_containing_a_secret_from_the_credential_chain_is_rejected(
    tmp_path, monkeypatch, cloud, variable, name, content
):
    create(tmp_path, {"after.yml": "- hosts: all", "group_vars/all.yml": "user: some-user"})
    create(tmp_path / "home", {name: content} if name else {})
    monkeypatch.setenv("HOME", str(tmp_path / "home"))
    if variable:
        monkeypatch.setenv(variable, str(tmp_path / "home" / name) if name else SECRET)
    found = find_inputs(build_setup(after=f"{tmp_path}/after.yml"))
    check_inputs(found, ComponentRef(type=cloud), "")
    create(tmp_path, {"group_vars/all.yml": f"key: |\n  {SECRET}\n"})
    with pytest.raises(ConfigurationError, match=r"group_vars/all\.yml"):
        check_inputs(found, ComponentRef(type=cloud), "")


def test_links_that_lead_in_a_circle_are_followed_once(tmp_path):
    create(tmp_path, {"roles/a/one": "", "roles/b/two": "", "site.yml": "- import_playbook: x/site.yml"})
    for link, target in {"roles/a/b": "../b", "roles/b/a": "../a", "roles/a/up": "../..", "x": "."}.items():
        (tmp_path / link).symlink_to(target)
    names = list_names(build_setup(after=f"{tmp_path}/site.yml"), tmp_path)
    assert names == {"site.yml", "roles/a/one", "roles/a/b/two", "roles/b/two", "roles/b/a/one"}


def test_size_limit_error_reports_the_largest_file(tmp_path, monkeypatch):
    create(tmp_path, {"roles/small": "1", "roles/large": "123"})
    found = find_inputs(build_setup(ansible_roles_path=f"{tmp_path}/roles"))
    check_inputs(found, CLOUD, "")
    monkeypatch.setattr(inputs, "_MAX_BYTES", 3)
    with pytest.raises(ConfigurationError, match="roles/large"):
        check_inputs(found, CLOUD, "")


@pytest.mark.parametrize(
    ("record", "named"),
    [
        (build_record(ComponentRef(type="my.module:Setup")), "my.module:Setup"),
        (build_record(build_setup(ansible_command="/my/ansible")), "ansible_command"),
        (build_record(build_setup(ansible_vault_identity_list="/p")), "ansible_vault_identity_list"),
        (build_record(build_setup({"ansible_ssh_private_key_file": "/k"})), "ansible_ssh_private_key_file"),
        (build_record(build_setup(ansible_extra_args="--vault-id dev@/p")), "--vault-id"),
        (build_record(build_setup(ansible_extra_args="--private-key /k")), "--private-key"),
        (build_record(build_setup({"token": "{{ lookup('env', 'TOKEN') }}"})), "`token`"),
        (build_record(build_setup(), user="elasticluster"), "image_user"),
        (build_record(build_setup(), login=Login(image_sudo=False)), "image_sudo"),
    ],
)
def test_setting_that_the_managed_autoscaler_cannot_use_is_reported(record, named):
    [problem] = find_problems(record)
    assert named in problem


def test_managed_autoscaler_accepts_common_ansible_and_proxy_settings():
    record = build_record(build_setup({"a": "{{ b }}"}, ansible_forks="9", ansible_extra_args="-e x=1 -v"))
    assert find_problems(replace(record, login=Login(proxy_command="nc %h %p"))) == []


def test_bundle_digest_depends_on_file_contents_names_and_modes_but_not_mtimes(tmp_path):
    path = tmp_path / "script"
    path.write_text("a")
    first = Bundle({"x": path}).digest
    path.write_text("a")
    assert Bundle({"x": path}).digest == Bundle({"x": b"a"}).digest == first
    path.chmod(0o700)
    assert len({first, *(Bundle(files).digest for files in ({"x": path}, {"y": b"a"}, {"x": b"b"}))}) == 4


def test_software_bundle_contains_elasticluster_and_requirements_for_one_cloud():
    packed = io.BytesIO()
    bundle_software("google").pack(packed)
    packed.seek(0)
    with tarfile.open(fileobj=packed) as archive:
        names, lock = archive.getnames(), archive.extractfile("requirements.txt").read().decode()
    assert {"elasticluster/model.py", "elasticluster/playbooks/site.yml"} <= {*names}
    assert any(name.endswith(".dist-info/entry_points.txt") for name in names)
    assert not any("__pycache__" in name for name in names)
    assert "google-auth==" in lock
    assert "boto3==" not in lock


@pytest.mark.parametrize("extra", [extra for _, extra in EXTRAS.values()])
def test_requirements_lock_file_pins_tested_versions_with_hashes(extra):
    """If this fails, run scripts/lock."""

    def read_pins(text):
        return {tuple(line.split()[0].split("==")) for line in text.splitlines() if line[:1].isalnum()}

    text = (LOCKS / f"{extra}.txt").read_text()
    pins, project = read_pins(text), tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]
    (untested,) = pins - read_pins((ROOT / "requirements-dev.txt").read_text())
    assert untested[0] == "ansible-core"  # for Python 3.14, which `scripts/test --full ubuntu` runs
    for required in map(Requirement, [*project["dependencies"], *project["optional-dependencies"][extra]]):
        versions = [pin for name, pin in pins if name == canonicalize_name(required.name)]
        check = any if required.marker else all  # other platforms get other versions
        assert versions
        assert check(pin in required.specifier for pin in versions)
    assert all("--hash=sha256:" in line for line in text.replace("\\\n", "").splitlines() if "==" in line)
    assert "://" not in text


def test_file_is_copied_if_a_custom_variable_reuses_the_name_of_a_bundled_one(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    create(tmp_path, {"modules.txt": ""})
    setup = build_setup({"cuda_open_modules": "~/modules.txt"})
    assert list_names(setup, tmp_path) == {"modules.txt"}


@pytest.mark.parametrize("name", ["common_proxy_url", "proxy_url"])
def test_proxy_is_read_from_the_current_or_legacy_variable(name):
    record = build_record(build_setup(environment_vars={"n": {name: "http://proxy:3128"}}))
    assert find_proxy(record, record.nodes[0]) == "http://proxy:3128"


def test_frontend_is_bootstrapped_with_the_arguments_in_the_order_that_the_role_uses():
    names = [f"common_{name}" for name in ("proxy_url", "package_mirror", "security_mirror", "epel_mirror")]
    record = build_record(build_setup(environment_vars={"n": dict(zip(names, names, strict=True))}))
    argv = build_bootstrap(record, record.nodes[0]).argv
    given = argv[argv.index("bootstrap.sh") + 1 :]
    expected = yaml.safe_load((ROLES / "common/vars/main.yml").read_text())["common_bootstrap_arguments"]
    values = {"inventory_hostname": "n001", "ansible_user": "debian", **{name: name for name in names}}
    assert {name: given[expected.index(f"{{{{ {name} }}}}")] for name in values} == values
