"""A notebook profile is compared with the workers' flavor before anything changes."""

from tests.simulation.world import create_world

PROFILES = "frontend_var_jupyterhub_profiles"


def test_profile_that_no_worker_can_run_is_rejected_by_start_its_dry_run_and_setup(tmp_path):
    with create_world("fake", tmp_path) as world:
        setup = world.config["setup/test"]
        setup |= {
            "frontend_groups": "slurm_master,jupyterhub",
            "compute_groups": "slurm_worker,jupyterhub_worker",
        }
        setup[PROFILES] = "{gpu: --gres=gpu:1 --time=60}"
        for command in ("start a --dry-run", "start a"):
            result = world.run(command)
            assert (result.code, "compute has no GPUs" in result.output) == (78, True)
        assert not world.records()

        setup[PROFILES] = "{small: --time=60}"
        world.ok("start a")
        setup[PROFILES] = "{huge: --cpus-per-task=999 --time=60}"
        for command in ("start a --dry-run", "start a", "setup a"):
            assert "profile 'huge'" in world.run(command).output
        assert "huge" not in repr(world.records())
