"""JupyterLab, IPython engines and the dashboard alongside Slurm, tested with a real browser."""

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import pytest
import yaml
from tests.support.docs.blocks import run_job_examples
from tests.support.e2e.activity import query_last_active
from tests.support.e2e.browser import browser
from tests.support.e2e.custom_playbook import wait_for
from tests.support.e2e.dashboard import Dashboard
from tests.support.e2e.images import slurm_image
from tests.support.e2e.pages import page
from tests.support.e2e.python_index import python_index

pytestmark = [pytest.mark.e2e, pytest.mark.integration, pytest.mark.ordered]

CONFIGURATION = """
[cloud/local]
provider=docker

[login/local]
image_user=debian

[setup/ipython]
provider=ansible
frontend_groups=slurm_master,ipython_controller,ipython_engine,prometheus_server,prometheus_node
compute_groups=slurm_worker,ipython_engine,prometheus_node
spare_groups=prometheus_node
global_var_slurm_accounting=no
global_var_slurm_mpi=no
global_var_ipython_packages=joblib
global_var_ipython_index_url={index}

[cluster/ipython]
cloud=local
login=local
setup=ipython
image_id={image}
flavor=1cpu-2ram
frontend_nodes=1
compute_nodes=1
spare_nodes=0
lifetime=4h

[cluster/ipython/compute]
flavor=2cpu-2ram
"""
CELL = """
import ipyparallel, joblib
def where(_):
    import os
    return os.uname().nodename
print(*sorted(ipyparallel.Client()[:].map_sync(where, range(3))))
!srun hostname
"""
NOTEBOOK = {
    "cells": [
        {
            "cell_type": "code",
            "id": "first",
            "source": CELL.strip(),
            "metadata": {},
            "outputs": [],
            "execution_count": None,
        }
    ],
    "metadata": {"kernelspec": {"name": "python3", "display_name": "Python 3"}},
    "nbformat": 4,
    "nbformat_minor": 5,
}
HTML = '<img src="x" onerror="console.error(1)">'
OUTPUT = "return [...document.querySelectorAll('.jp-OutputArea-output')].map(one => one.innerText).join('')"


@pytest.fixture(scope="module")
def cluster(new_user: Any, engine: Any, gateway: str) -> Iterator[Any]:
    user = new_user("ipython")
    with python_index(gateway, "ipyparallel", "jupyterlab", "joblib") as index:
        user.configure(CONFIGURATION.format(image=slurm_image(engine.api), index=index))
        user.started = user.ok("start", "ipython", timeout=600)
        yield user
        user.run("stop", "--yes", "--force", "ipython")


def test_cluster_starts_and_is_ready(cluster: Any) -> None:
    assert cluster.started.endswith("Your cluster `ipython` is ready!\n")


def test_documented_job_examples_run(cluster: Any) -> None:
    run_job_examples(
        "ipython.md",
        lambda command, stdin: cluster.ok("ssh", "ipython", "--", command, stdin=stdin),
        python=".local/share/ipython-cluster/bin/python",
    )


def test_browser_notebook_uses_all_engines_and_submits_jobs(
    cluster: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The user's browser is told a file, as everybody can read its command line."""
    cluster.ok("ssh", "ipython", "--", "cat >first.ipynb", stdin=json.dumps(NOTEBOOK))
    command, told = tmp_path / "browser", tmp_path / "told"
    command.write_text(f'#!/bin/sh\necho "$*" >{told}.new; mv {told}.new {told}\n')
    command.chmod(0o755)
    monkeypatch.setenv("DISPLAY", ":0")
    monkeypatch.setenv("BROWSER", f"{command} %s")
    with page(cluster, "open", "ipython", "jupyter") as address:
        file = wait_for(lambda: told.exists() and told.read_text().strip())
        with browser(tmp_path / "profile") as window:
            window.go(file)
            wait_for(lambda: window.run("return document.title") == "JupyterLab")
            window.go(f"http://{urlsplit(address).netloc}/lab/tree/first.ipynb")
            window.wait_for_kernel()
            window.click("//*[@data-command='notebook:run-cell-and-select-next']")
            wait_for(lambda: window.run(OUTPUT).count("\n") > 1)
            assert window.run(OUTPUT).splitlines() == ["compute001 compute001 frontend001", "compute001"]
    assert query_last_active(lambda command: cluster.ssh(command, "ipython"), "ipython")
    assert not Path(urlsplit(file).path).exists()


def test_scrapes_leave_out_the_slow_systemd_collector(cluster: Any) -> None:
    query = "localhost:9090/api/v1/query?query=node_scrape_collector_success"
    rows = json.loads(cluster.ssh(f"curl --silent --noproxy '*' '{query}'", "ipython"))["data"]["result"]
    collectors = {row["metric"]["collector"] for row in rows}
    assert collectors & {"cpu", "textfile", "systemd"} == {"cpu", "textfile"}


class TestDashboard:
    @pytest.fixture(scope="class")
    @staticmethod
    def dashboard(cluster: Any, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Dashboard]:
        cluster.ssh("sbatch --array=1-3 --exclusive --wrap 'sleep 1800'", "ipython")
        with (
            page(cluster, "open", "ipython", "nodes", "--no-browser") as url,
            browser(tmp_path_factory.mktemp("profile")) as window,
        ):
            dashboard = Dashboard(window, url)
            dashboard.load()
            yield dashboard
        cluster.ssh("scancel --me", "ipython")

    @pytest.fixture(autouse=True)
    def check_console(self, dashboard: Dashboard) -> Iterator[None]:
        yield
        assert dashboard.window.read_errors() == []

    def test_dashboard_shows_jobs_and_data_in_every_chart(self, dashboard: Dashboard) -> None:
        dashboard.expect("h1, #running strong, #queued strong", "ipython", "1", "2")
        dashboard.expect("td .badge", "ipython: idle, slurm: allocated", "idle")
        dashboard.wait_for_charts()
        dashboard.expect("figure:nth-child(n+5) b", "1", "2", "2", "2")  # jobs, then nodes

    def test_dashboard_lists_jobs_with_their_owner_nodes_and_reason(
        self, cluster: Any, dashboard: Dashboard
    ) -> None:
        job = cluster.ssh(f"sbatch --parsable --hold --job-name='{HTML}' --wrap true", "ipython").strip()
        dashboard.expect("#jobs .title", "wrap", "wrap", HTML)
        assert dashboard.read("#jobs .id")[-1] == job
        assert dashboard.read("#jobs .owner") == ["debian"] * 3
        assert dashboard.read("#jobs .state") == ["running", "waiting", "waiting"]
        assert dashboard.read("#jobs .hosts") == ["compute001", "", ""]
        dashboard.expect("#jobs .reason", "", "Resources", "JobHeldUser")
        assert dashboard.read("#jobs img") == []
        cluster.ssh(f"scancel {job}", "ipython")

    @pytest.mark.full
    def test_dashboard_links_show_charts_without_external_requests(self, dashboard: Dashboard) -> None:
        show_all, *links = dashboard.read("a")
        assert {"5m", "7d", "compute001"} <= {*links}
        for text in links:
            dashboard.window.click(f"//a[.='{text}']")
            dashboard.wait_until(
                lambda text=text: text in " ".join(dashboard.read("h2, [aria-current=true]")).split()
            )
            dashboard.wait_for_charts()
        dashboard.window.click(f"//a[.='{show_all}']")
        dashboard.expect("#all-nodes[hidden]", show_all)
        urls = dashboard.window.run("return performance.getEntriesByType('resource').map(item => item.name)")
        assert {urlsplit(url).netloc for url in urls} == {urlsplit(dashboard.url).netloc}

    def test_dashboard_fits_phone_screen_in_both_color_schemes(self, dashboard: Dashboard) -> None:
        backgrounds = set()
        for scheme in ("dark", "light"):
            dashboard.window.emulate(375, 800, scheme)
            dashboard.wait_until(lambda: dashboard.read("html", "scrollWidth") == [375])
            backgrounds.add(dashboard.window.run("return getComputedStyle(document.body).backgroundColor"))
        assert len(backgrounds) == 2

    @pytest.mark.full
    def test_dashboard_updates_after_extend_and_resize(self, cluster: Any, dashboard: Dashboard) -> None:
        dashboard.wait_until(lambda: dashboard.read("#time-left strong")[0].startswith("3h "))
        cluster.ok("extend", "ipython", "2h")
        cluster.ok("resize", "--add", "1:spare", "ipython")
        dashboard.expect("td a", "compute001", "frontend001", "spare001")
        dashboard.expect("#nodes-up strong", "3 / 3")
        dashboard.wait_until(lambda: dashboard.read("#time-left strong")[0].startswith("5h "))

    def test_dashboard_lists_500_nodes_and_escapes_html(self, cluster: Any, dashboard: Dashboard) -> None:
        real = dashboard.read("td a")
        names = [HTML, *(f"unreachable{number}" for number in range(len(real) + 2, 501))]
        targets = [{"targets": ["127.0.0.1:9"], "labels": {"node": name}} for name in names]
        script = (
            f"sudo scontrol update node=compute001 state=drain reason='{HTML}' && "
            "sudo scontrol create 'partitionname=<u>queue' && sudo tee -a /etc/prometheus/nodes.yml"
        )
        cluster.ok("ssh", "ipython", "--", script, stdin=yaml.safe_dump(targets))
        dashboard.expect("#nodes-up strong", f"{len(real)} / 500")
        dashboard.expect(".problem a", *names[:25])
        dashboard.window.click("//td/a")
        dashboard.wait_until(lambda: HTML in "".join(dashboard.read("h2")))
        dashboard.window.click("//*[@id='next']")
        dashboard.expect("td a", *names[25:50])
        for first in (HTML, names[-1]):
            dashboard.window.click("//th[@class='name']/button")
            assert dashboard.read("td a")[0] == first
        dashboard.filter_nodes("001")
        dashboard.expect("td a", *sorted(real, reverse=True))
        dashboard.wait_until(lambda: HTML in "".join(dashboard.read(".problem small")))
        dashboard.wait_until(lambda: "<u>queue" in dashboard.read("#queues td"))
        assert dashboard.read("main img, main u") == []

    @pytest.mark.full
    def test_dashboard_shows_no_removed_node_as_unreachable(self, cluster: Any, dashboard: Dashboard) -> None:
        cluster.ssh("sudo sed -i '/^- labels:/,$d' /etc/prometheus/nodes.yml", "ipython")
        query = "curl --silent --fail --noproxy '*' http://127.0.0.1:9090/api/v1/targets?state=active"
        wait_for(lambda: "unreachable" not in cluster.ssh(query, "ipython"))
        dashboard.load()  # while Prometheus still has their last samples
        assert "unreachable" not in dashboard.read("td .badge")
        assert "compute001" in dashboard.read("td a")

    @pytest.mark.full
    def test_dashboard_counts_no_drained_worker_as_ready(self, cluster: Any, dashboard: Dashboard) -> None:
        kinds = [{"name": "compute", "maximum": 3}]  # as if the kind were elastic
        report = {"name": "ipython", "kinds": kinds, "activity": "stopped", "waiting": [], "events": []}
        script = "cd /etc/prometheus/dashboard && sudo tee cluster.json autoscaler.json"
        cluster.ok("ssh", "ipython", "--", script, stdin=json.dumps(report))
        dashboard.expect("#kinds small", "compute: 0 ready, 1 out of service, maximum 3")

    @pytest.mark.full
    def test_dashboard_marks_stale_data_and_recovers(self, cluster: Any, dashboard: Dashboard) -> None:
        cluster.ssh("sudo systemctl stop prometheus", "ipython")
        dashboard.wait_until(lambda: dashboard.read(".stale #stale:not([hidden])"))
        assert "compute001" in dashboard.read("td a")
        cluster.ssh("sudo systemctl start prometheus", "ipython")
        dashboard.wait_until(lambda: not dashboard.read(".stale"))
        assert all("Failed to load resource" in error for error in dashboard.window.read_errors())


def test_open_exits_when_cluster_is_stopped(cluster: Any, residue: Any) -> None:
    (uuid,) = cluster.uuids()
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    opened = cluster.begin("open", "ipython", "jupyter", "--no-browser", **pipes)
    assert opened.stdout.readline().startswith("http://127.0.0.1:")
    cluster.ok("stop", "--yes", "ipython")
    _, said = opened.communicate(timeout=60)
    assert "'ipython'" in said.splitlines()[-1]
    assert opened.returncode == os.EX_NOINPUT
    assert residue(uuid) == []
