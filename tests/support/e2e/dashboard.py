"""Access to the monitoring dashboard in a browser."""

from __future__ import annotations

import json
import runpy
import shlex
import time
from collections.abc import Callable
from typing import Any

from tests.support.e2e.browser import Browser
from tests.support.e2e.user import User

from elasticluster.setup.systems import ROLES


class Dashboard:
    def __init__(self, window: Browser, url: str) -> None:
        self.window, self.url = window, url

    def load(self, fragment: str = "") -> None:
        self.window.go("about:blank")
        self.window.go(self.url + fragment)
        self.window.wait_for_text("Live")

    def read(self, selector: str, attribute: str = "textContent") -> list[str]:
        """Return a property of every element that matches a CSS selector."""
        elements = f"document.querySelectorAll({json.dumps(selector)})"
        return self.window.run(f"return [...{elements}].map(element => element.{attribute})")

    def wait_until(self, condition: Callable[[], object]) -> None:
        deadline = time.monotonic() + 120
        while not condition():
            assert time.monotonic() < deadline, (self.read("body", "innerText"), self.window.read_errors())
            time.sleep(0.3)

    def expect(self, selector: str, *texts: str) -> None:
        self.wait_until(lambda: self.read(selector) == [*texts])

    def wait_for_charts(self) -> None:
        """Wait until all six charts have loaded and every series has data."""

        def have_data() -> bool:
            loaded = self.read("#charts[aria-busy=false] figure:has(.js-line, .point)")
            return len(loaded) == 6 and all(self.read(".chart", "data.every(s => s.y.some(Number.isFinite))"))

        self.wait_until(have_data)

    def filter_nodes(self, text: str) -> None:
        self.window.run(
            f"const input = document.querySelector('#filter'); input.value = {json.dumps(text)};"
            "input.dispatchEvent(new Event('input'))"
        )


def list_jobs(user: User, cluster: str, role: str) -> dict[str, dict[str, Any]]:
    """Return the jobs that the dashboard would list, by name. The login node must be able to query them."""
    filters = runpy.run_path(str(ROLES / "prometheus/filter_plugins/prometheus_command.py"))
    system = {"name": role, "answers": "here", "status": str(ROLES / role / "files/status.py")}
    command = filters["map_listings"]([system], "here", "")[role]
    return {job["name"]: job for job in json.loads(user.ssh(f"sudo {shlex.join(command)}", cluster))["jobs"]}
