"""Random sequences never lose data, jobs or foreign resources, and report the cost that the cloud bills."""

import os

import pytest
from tests.simulation.campaign import play

FIRST_SEED = int(os.environ.get("INVARIANTS_SEED", "1"))


@pytest.mark.parametrize(
    ("cloud", "sequences", "length"),
    [
        ("fake", 20, 5),
        pytest.param("fake", 200, 15, marks=pytest.mark.full),
        pytest.param("ec2", 4, 10, marks=pytest.mark.full),
        pytest.param("google", 8, 10, marks=pytest.mark.full),
        pytest.param("openstack", 3, 10, marks=pytest.mark.full),
    ],
)
def test_cluster_invariants_hold_for_random_command_sequences(cloud, sequences, length, tmp_path_factory):
    for seed in range(FIRST_SEED, FIRST_SEED + sequences):
        play(cloud, seed, tmp_path_factory.mktemp(f"seed{seed}-"), length)
