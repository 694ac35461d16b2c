"""A headless browser controlled through WebDriver."""

from __future__ import annotations

import base64
import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import Request, urlopen

from tests.support.e2e.custom_playbook import wait_for

ARGUMENTS = (
    *("--headless", "--no-first-run", "--disable-gpu", "--disable-quic", "--disable-sync"),
    *("--disable-background-networking", "--disable-component-update", "--disable-dev-shm-usage"),
    "--hide-scrollbars",
)


class Browser:
    """A browser window, identified by its WebDriver session URL."""

    def __init__(self, session: str) -> None:
        self._session = session

    def go(self, address: str) -> None:
        call(f"{self._session}/url", {"url": address})

    def click(self, path: str) -> None:
        """Click the first clickable element that matches an XPath."""

        def clicked() -> bool:
            found = call(f"{self._session}/elements", {"using": "xpath", "value": path})
            for element in found:
                try:
                    call(f"{self._session}/element/{next(iter(element.values()))}/click", {})
                except HTTPError:  # it is hidden, or covered by another one
                    continue
                return True
            return False

        wait_for(clicked, 60)

    def open_tab(self) -> str:
        """Switch to a new tab, and return the previous one."""
        previous: str = call(f"{self._session}/window", method="GET")
        self.switch_to(call(f"{self._session}/window/new", {"type": "tab"})["handle"])
        return previous

    def switch_to(self, tab: str) -> None:
        call(f"{self._session}/window", {"handle": tab})

    def run(self, script: str) -> Any:
        """Run a script in the page and return its result."""
        return call(f"{self._session}/execute/sync", {"script": script, "args": []})

    def wait_for_text(self, text: str, seconds: float = 120) -> None:
        """Wait until the page has loaded and shows a text. A failure reports the page and its console."""
        messages, shown = [], ""

        def is_shown() -> bool:
            nonlocal shown
            log = [entry["message"] for entry in call(f"{self._session}/se/log", {"type": "browser"})]
            messages.extend(log)
            try:
                shown = self.run("return document.body.innerText")
            except HTTPError as error:  # the page is being redirected
                shown = f"({error})"
            # Chromium aborts pending requests when the host's interfaces change, as when a container starts.
            # If the page's own request is one of them, an error page takes its place.
            if "ERR_NETWORK_CHANGED" in shown:  # reloading would submit a form again
                self.go(call(f"{self._session}/url", method="GET"))
                return False
            if any("ERR_NETWORK_CHANGED" in message for message in log):
                self._reload()
                return False
            return text in shown

        try:
            wait_for(is_shown, seconds)
        except AssertionError:
            report = (f"The page does not show {text!r}:", shown[-2000:], "Console:", *messages[-20:])
            raise AssertionError("\n".join(report)) from None

    def wait_for_kernel(self) -> None:
        """Wait until a notebook's kernel is idle. Reload once, because JupyterLab can miss that status."""
        try:
            self.wait_for_text("| Idle")
        except AssertionError as error:
            sys.stderr.write(f"Reloading the notebook. {error}\n")
            self._reload()
            self.wait_for_text("| Idle")

    def read_errors(self) -> list[str]:
        """Return the console errors since the last call, except those caused by starting containers."""
        log = call(f"{self._session}/se/log", {"type": "browser"})
        errors = [entry["message"] for entry in log if entry["level"] == "SEVERE"]
        return [error for error in errors if "ERR_NETWORK_CHANGED" not in error]

    def emulate(self, width: int, height: int, scheme: str = "light", scale: float = 1) -> None:
        """Set the viewport's size, color scheme and pixel density."""
        metrics = {"width": width, "height": height, "deviceScaleFactor": scale, "mobile": False}
        self._send("Emulation.setDeviceMetricsOverride", **metrics)
        self._send("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])

    def save_screenshot(self, path: Path) -> None:
        """Save the whole page as a PNG file."""
        image = self._send("Page.captureScreenshot", captureBeyondViewport=True)
        path.write_bytes(base64.b64decode(image["data"]))

    def _reload(self) -> None:
        call(f"{self._session}/refresh", {})

    def _send(self, command: str, **params: Any) -> Any:
        return call(f"{self._session}/goog/cdp/execute", {"cmd": command, "params": params})

    def close(self) -> None:
        call(self._session, method="DELETE")


def call(address: str, body: Any = None, method: str = "POST") -> Any:
    data = None if body is None else json.dumps(body).encode()
    headers = {"Content-Type": "application/json"}
    request = Request(address, data, headers, method=method)  # noqa: S310 - our own driver
    with urlopen(request, timeout=120) as answer:  # noqa: S310 - same
        return json.loads(answer.read())["value"]


@contextmanager
def browser(profile: Path, *options: str, authority: Path | None = None) -> Iterator[Browser]:
    """Run a browser with its own profile directory, which trusts the CA certificate in `authority`."""
    arguments, environment = [*ARGUMENTS, *options, f"--user-data-dir={profile}"], {**os.environ}
    if authority:
        environment["HOME"] = str(profile)
        (store := profile / ".pki/nssdb").mkdir(parents=True)
        for action in (["-N", "--empty-password"], ["-A", "-n", "test", "-t", "C,,", "-i", str(authority)]):
            subprocess.run(["certutil", "-d", f"sql:{store}", *action], check=True)
    if os.geteuid() == 0:  # it would not start
        arguments.append("--no-sandbox")
    wanted = {"alwaysMatch": {"goog:chromeOptions": {"args": arguments}}}
    command = ["chromedriver", "--port=0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=environment) as driver:
        try:
            port = next(found[1] for line in driver.stdout if (found := re.search(r"on port (\d+)\.", line)))
            sessions = f"http://127.0.0.1:{port}/session"
            window = Browser(f"{sessions}/{call(sessions, {'capabilities': wanted})['sessionId']}")
            try:
                yield window
            finally:
                window.close()
        finally:
            driver.terminate()
