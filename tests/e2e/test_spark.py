"""Standalone Spark. The lifecycle suite covers its daily use."""

import json

import pytest
from tests.lifecycle.driver import load_driver
from tests.support.e2e.slurm_template import TEMPLATE

pytestmark = [pytest.mark.e2e, pytest.mark.full]


def test_health_check_ignores_the_configured_task_and_executor_sizes(new_user, engine):
    setup = "global_var_spark_conf=" + json.dumps({"spark.task.cpus": 2, "spark.executor.cores": 2})
    image = load_driver("spark").build_image(engine.api)
    template = TEMPLATE.replace("slurm", "spark").replace("1cpu-1ram", "2cpu-2ram")
    user = new_user()
    user.configure(template.format(release=image, setup=setup, cluster="compute_nodes=1"))
    try:
        assert user.ok("start", "spark").endswith("is ready!\n")
    finally:
        user.run("stop", "--yes", "--force", "spark")
