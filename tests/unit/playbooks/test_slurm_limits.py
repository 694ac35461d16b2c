"""How many pending jobs a user's limits admit. `tests/e2e/test_slurm_versions.py` counts real workers."""

import pytest

from elasticluster.playbooks.roles.slurm.files import limits

# Abridged output of `scontrol show assoc_mgr`. Older versions show only a user's UID.
QOS = """
QOS=normal(1)
    MaxWallPJ=120
    Account Limits
      users
        MaxJobsPA=N(0) MaxJobsAccruePA=N(24) MaxSubmitJobsPA=N(24)
        MaxTRESPA=cpu=N(0),mem=N(0),gres/gpu=N(0)
    User Limits
      ada(20001)
        MaxJobsPU=N(0) MaxJobsAccruePU=N(22) MaxSubmitJobsPU=N(22)
        MaxTRESPU=cpu=8(0),mem=N(0),gres/gpu=1(0)
      20002
        MaxJobsPU=N(3) MaxJobsAccruePU=N(2) MaxSubmitJobsPU=N(5)
        MaxTRESPU=cpu=8(6),mem=N(3000),gres/gpu=1(0)
QOS=unlimited(2)
    User Limits
      debian(1000)
        MaxJobsPU=N(0) MaxJobsAccruePU=N(1) MaxSubmitJobsPU=N(1)
        MaxTRESPU=cpu=N(0),mem=N(0),gres/gpu=N(0)
"""
ADA, BOB = ({"QOS": "normal", "UserID": uid} for uid in ("20001", "20002"))
SIZES = {"small": {"cpus": 4, "gpus": 0, "threads": 1}, "large": {"cpus": 16, "gpus": 4, "threads": 2}}
CPU, GPU = limits.REASONS.values()


def build_shape(**fields):
    shape = {"nodes": 1, "cpus": 1, "gpus": 0, "threads": 0, "exclusive": False, "spread": False}
    return shape | {"kinds": ["small"], **fields}


@pytest.fixture
def allowances(monkeypatch):
    monkeypatch.setattr(limits, "query_config", lambda: {"AccountingStorageEnforce": "associations,limits"})
    monkeypatch.setattr(limits, "query", lambda *_: QOS)
    return limits.Allowances(SIZES)


@pytest.mark.parametrize(
    ("job", "fields", "expected"),
    [
        (ADA, {}, (8, CPU)),
        (BOB, {}, (2, CPU)),
        ({"QOS": "unlimited", "UserID": "1000"}, {}, (20, "")),
        (ADA, {"nodes": 2, "cpus": 2}, (2, CPU)),
        (ADA, {"kinds": ["large"]}, (4, CPU)),
        (ADA, {"kinds": ["large"], "cpus": 2, "threads": 1}, (2, CPU)),
        (ADA, {"kinds": ["large"], "nodes": 4, "spread": True}, (2, CPU)),
        (ADA, {"kinds": ["large"], "gpus": 1}, (1, GPU)),
        (ADA, {"kinds": ["large"], "exclusive": True}, (0, CPU)),
    ],
    ids=str,
)
def test_jobs_are_admitted_until_their_allocations_reach_a_limit(allowances, job, fields, expected):
    assert allowances.admit(job, build_shape(**fields), 20) == expected


def test_smaller_job_gets_what_the_users_earlier_jobs_leave(allowances):
    assert [allowances.admit(ADA, build_shape(cpus=cpus), 1)[0] for cpus in (3, 3, 3, 2, 1)] == [
        1,
        1,
        0,
        1,
        0,
    ]
    assert allowances.admit(BOB, build_shape(), 1) == (1, "")


def test_exclusive_job_gets_no_worker_that_is_larger_than_the_limit(allowances):
    shape = build_shape(kinds=["large", "small"], exclusive=True)
    assert (allowances.admit(ADA, shape, 5), shape["kinds"]) == ((2, CPU), ["small"])


def test_limits_that_slurm_does_not_enforce_are_ignored(monkeypatch):
    monkeypatch.setattr(limits, "query_config", lambda: {"AccountingStorageEnforce": "none"})
    assert limits.Allowances(SIZES).admit(ADA, build_shape(), 20) == (20, "")
