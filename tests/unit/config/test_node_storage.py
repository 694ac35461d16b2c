"""The keys for scratch space and buckets."""

from __future__ import annotations

import json

import pytest

from elasticluster._compat.config_dict import from_dictionary, to_dictionary
from elasticluster.config.differences import differences, merge_template
from elasticluster.config.redaction import redact_record
from elasticluster.model import Bucket, BucketKey, NodeStorage
from elasticluster.state.codec import decode, encode

SECRET = "c2VjcmV0/c2VjcmV0+c2VjcmV0"  # noqa: S105
S3_KEY = f"[default]\naws_access_key_id = AKIABUCKETS\naws_secret_access_key = {SECRET}\n"
PRIVATE_KEY = f"-----BEGIN PRIVATE KEY-----\n{SECRET}\n-----END PRIVATE KEY-----\n"
ACCOUNT = {"type": "service_account", "client_email": "data@lab.example", "private_key": PRIVATE_KEY}
KEYS = """\
buckets=s3:genomes/human:/data:ro,
    gs://results:/results/
bucket_key_file=bucket.key
[cluster/slurm/compute]
scratch=/scratch
"""


@pytest.fixture(autouse=True)
def key_file(files):
    path = files.folder / "bucket.key"
    path.write_text(S3_KEY)
    return path


@pytest.mark.parametrize("provider", ["toy", "free"])
def test_storage_keys_are_stored_but_not_passed_to_the_provider(files, provider):
    configuration = files.read(files.good.replace("toy", provider) + KEYS)
    template = configuration.template("slurm")
    record = decode(json.loads(json.dumps(encode(template.to_record()))), "record")
    buckets = (
        Bucket(service="s3", path="genomes/human", mount="/data", access="ro"),
        Bucket(service="gs", path="results", mount="/results"),
    )
    key = BucketKey(service="s3", id="AKIABUCKETS", secret=SECRET)
    assert record.node_storage == {
        "frontend": NodeStorage(buckets=buckets, key=key),
        "compute": NodeStorage(buckets=buckets, key=key, scratch="/scratch"),
    }
    assert all(spec.extra.keys() <= {"boot_disk_size"} for spec in record.specs)
    assert not template.warnings
    rebuilt = from_dictionary(to_dictionary(configuration, ["slurm"])).template("slurm")
    assert rebuilt.node_storage == record.node_storage


@pytest.mark.parametrize(
    "prefix", ["run 1", "Müller", "run(2)", "2026-01-01T10:30:00/a&b", "{{ x }} %41 'a'"]
)
def test_prefix_may_be_any_text(files, prefix):
    text = f"{files.good}buckets=s3:results/{prefix}:/a:ro\n    s3:results/{prefix}/:/b\n"
    buckets = files.read(text).template("slurm").node_storage["compute"].buckets
    path = f"results/{prefix}"
    assert [(b.path, b.mount, b.access) for b in buckets] == [(path, "/a", "ro"), (path, "/b", "rw")]


def test_empty_value_disables_scratch_for_a_node_kind(files):
    text = f"{files.good}scratch=/scratch\n[cluster/slurm/frontend]\nscratch=\n"
    assert [*files.read(text).template("slurm").node_storage] == ["compute"]


def test_storage_keys_are_not_inherited_from_the_default_section(files):
    template = files.read(f"[DEFAULT]\nscratch=/scratch\nbuckets=s3:a:/a\n{files.good}").template("slurm")
    assert (template.node_storage, len(template.warnings)) == ({}, 2)


def test_node_kind_may_be_called_scratch(files):
    text = files.good.replace("compute_groups", "scratch_groups").replace("compute_nodes", "scratch")
    template = files.read(text).template("slurm")
    assert (template.kinds["scratch"].count, template.node_storage) == (2, {})


def test_bucket_credentials_are_given_only_to_node_kinds_with_private_buckets(files, key_file):
    key_file.write_text(json.dumps(ACCOUNT))
    storage = files.read(f"{files.good}{KEYS}buckets=gs:open:/open:public\n").template("slurm").node_storage
    assert storage["frontend"].key == BucketKey(service="gs", id="data@lab.example", secret=PRIVATE_KEY)
    assert storage["compute"].key is None


@pytest.mark.parametrize(
    ("lines", "key", "value"),
    [
        ("scratch=yes", "scratch", "'yes'"),
        ("scratch=/", "scratch", "'/'"),
        ("scratch=/tmp", "scratch", "reserved"),
        ("scratch=/data/../etc", "scratch", "/data/../etc"),
        ("scratch=/a b", "scratch", "/a b"),
        ("scratch=/data/fast\nvolumes=results:1:/data/", "scratch", "overlaps '/data'"),
        ("buckets=s3:genomes:/home", "buckets", "/home"),
        ("buckets=s3:genomes:/home/debian/data", "buckets", "outside /home"),
        ("buckets=genomes:/data", "buckets", "genomes:/data"),
        ("buckets=s3:genomes:/data:readonly", "buckets", ":ro"),
        ("buckets=s3:--config:/data", "buckets", "--config"),
        ("buckets=s3:{{ x }}:/data", "buckets", "{{ x }}"),
        ("buckets=s3:genomes/../other:/data", "buckets", "genomes/../other"),
        ("buckets=s3:genomes/a//b:/data", "buckets", "genomes/a//b"),
        ("buckets=s3:genomes/a,b:/data", "buckets", "comma"),
        ("buckets=s3:genomes/a :/data", "buckets", "space"),
        ("buckets=s3:genomes/a\tb:/data", "buckets", "U+0009"),
        ("buckets=s3:genomes/a\u3000b:/data", "buckets", "U+3000"),
        ("buckets=s3:genomes/a:ro:/data", "buckets", "followed by :ro"),
        ("buckets=s3:genomes/a:/a s3:results:/b", "buckets", "commas separate"),
        ("buckets=s3:a:/a\nbucket_endpoint=https://store:90000", "bucket_endpoint", "https://HOST:PORT"),
        ("buckets=s3:a:/data, gs:b:/data", "buckets", "overlaps '/data'"),
        ("buckets=s3:a:/data/a\nscratch=/data", "buckets", "overlaps '/data'"),
        ("buckets=s3:a:/a\nbucket_endpoint=https://me:hunter2@store", "bucket_endpoint", "https://HOST:PORT"),
        ("buckets=s3:a:/a\nbucket_region=a b", "bucket_region", "'a b'"),
        ("buckets=s3:a:/a\nbucket_key_file=missing", "bucket_key_file", "not found"),
    ],
)
def test_bad_value_is_reported_once_with_its_line_number(files, lines, key, value):
    (problem,) = [line for line in files.problems(f"{files.good}{lines}\n") if line.startswith("config:")]
    assert key in problem
    assert value in problem
    assert "hunter2" not in problem


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (SECRET, "aws_access_key_id=ID"),
        (S3_KEY * 2, "several keys"),
        (f"{S3_KEY}aws_session_token=x\n", "temporary"),
        (S3_KEY.replace("AKIABUCKETS", "{{ x }}"), "no valid key"),
        (f'{{"private_key": "{SECRET}', "not valid JSON"),
        (json.dumps({"type": "authorized_user", "refresh_token": SECRET}), "own credentials"),
    ],
    ids=["bare", "profiles", "session", "template", "truncated", "user"],
)
def test_invalid_bucket_key_file_is_rejected_without_showing_its_contents(files, key_file, text, reason):
    key_file.write_text(text)
    message = "\n".join(files.problems(files.good + KEYS))
    assert (reason in message, "bucket.key" in message, SECRET in message) == (True, True, False)


def test_cloud_credentials_are_rejected_as_a_bucket_key(files):
    text = files.good.replace("region=north", f"region=north\npassword={SECRET}") + KEYS
    assert "credentials of [cloud/here]" in "\n".join(files.problems(text))


def test_scratch_setting_is_rejected_with_a_custom_main_playbook(files):
    (files.folder / "site.yml").write_text("- hosts: all\n  tasks: []\n")
    text = files.good.replace("[cluster/", "playbook_path=site.yml\n[cluster/") + "scratch=/scratch\n"
    assert "requires the bundled playbook" in "\n".join(files.problems(text))


def test_storage_changes_are_reported_without_revealing_the_bucket_secret(files, key_file):
    record = files.read(files.good + KEYS).template("slurm").to_record()
    key_file.write_text(S3_KEY.replace(SECRET, SECRET * 2))
    changes = differences(
        record, files.read(files.good + KEYS.replace("/scratch", "/fast")).template("slurm")
    )
    assert {(change.subject, change.wanted) for change in changes} == {
        ("scratch of compute nodes", "/fast"),
        ("bucket_key_file of frontend nodes", "new key"),
        ("bucket_key_file of compute nodes", "new key"),
    }


def test_removing_storage_keys_from_the_template_clears_them_in_the_record(files):
    record = files.read(files.good + KEYS).template("slurm").to_record()
    template = files.read(files.good).template("slurm")
    merged = merge_template(record, template)
    assert merged.node_storage == {"frontend": NodeStorage(), "compute": NodeStorage()}
    assert differences(merged, template) == ()


def test_bucket_secret_is_absent_from_the_redacted_cluster_record_and_from_repr(files):
    record = files.read(files.good + KEYS).template("slurm").to_record()
    redacted, removed = redact_record(record, (), {})
    assert "compute.bucket_key_file" in removed
    assert SECRET not in json.dumps(encode(redacted)) + repr(record)


def test_bucket_without_a_mount_point_is_not_taken_for_the_prefix_of_the_next(files):
    text = files.good + "buckets=s3:genomes/human s3:results:/results\n"
    assert "no comma" in "\n".join(files.problems(text))
