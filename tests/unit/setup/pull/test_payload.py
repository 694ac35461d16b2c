"""What a worker receives."""

import base64
import io
import json
import tarfile
import zlib
from dataclasses import replace

from tests.support.setup.small_cluster import node

from elasticluster.model import ElasticKind
from elasticluster.setup.pull.payload import Payloads
from elasticluster.setup.pull.runtime import pack_roles
from elasticluster.setup.secrets import AUTHORITY_KEY, USER_KEY, make
from elasticluster.setup.settings import Settings


def unpack(settings, job, facts=None):
    return json.loads(
        zlib.decompress(Payloads(settings, job, facts or {}).get_kind_data("compute", "compute001"))
    )


def test_worker_receives_only_the_secrets_and_facts_of_its_own_roles(job):
    settings = Settings(
        groups={"frontend": ("slurm_master", "condor_master"), "compute": ("slurm_worker",), "big": ("r",)},
        kind_vars={
            "compute": {"slurm_partition": "jobs", "r_cran_mirror_url": "https://me:hidden@example.org"},
            "big": {"common_mounts": "//server/share /mnt cifs password=hidden"},
        },
    )
    secrets = make([AUTHORITY_KEY, USER_KEY, "munge_key"]) | {"htcondor_password": "hidden"}
    elastic = {"big": ElasticKind(spec=node("big001").spec, maximum=2, floor=0)}
    job = replace(job, cluster=replace(job.cluster, secrets=secrets, elastic=elastic))
    facts = {"frontend001": {"slurm_node": {"version": [24, 11]}, "conda_lock": {"stdout": "hidden"}}}
    payload = unpack(settings, job, facts)
    assert payload["variables"]["all"]["elasticluster_secrets"].keys() == {USER_KEY, "munge_key"}
    assert payload["variables"]["all"]["slurm_partition"] == "jobs"
    assert payload["variables"]["hosts"] == {"frontend001": {"slurm_node": {"version": [24, 11]}}}
    for text in ("hidden", "do not tell", job.key.private_path, "elasticluster_host_certificates"):
        assert text not in json.dumps(payload)


def test_custom_role_is_sent_only_to_nodes_that_use_it(job, tmp_path):
    for name in ("mine", "other"):
        (tmp_path / name / "meta").mkdir(parents=True)
        service = f"{{class: software, groups: {{{name}: {{pull: true}}}}, answers: {name}}}"
        (tmp_path / name / "meta/service.yml").write_text(service)
    groups = {"frontend": ("other",), "compute": ("mine",)}
    payload = unpack(Settings(groups=groups, ansible={"ansible_roles_path": str(tmp_path)}), job)
    with tarfile.open(fileobj=io.BytesIO(base64.b64decode(payload["roles"]))) as archive:
        assert archive.getnames() == ["roles/mine/meta/service.yml"]


def test_role_with_a_link_to_itself_is_packed_once(tmp_path):
    role = tmp_path / "mine"
    (role / "tests").mkdir(parents=True)
    (role / "main.yml").touch()
    (role / "tests/mine").symlink_to("..")
    with tarfile.open(fileobj=io.BytesIO(pack_roles([role]))) as archive:
        assert archive.getnames() == ["roles/mine/main.yml"]
