"""Run the lifecycle suite on a temporary cluster created from one of your templates."""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import traceback
import uuid
from importlib.metadata import version
from pathlib import Path
from typing import Any

from tests.lifecycle import managed
from tests.lifecycle.cluster import ClusterUnderTest
from tests.lifecycle.driver import SYSTEMS, BaseDriver, load_driver
from tests.lifecycle.suite import STEPS, Lifecycle

from elasticluster._keys.masking import redact_value
from elasticluster.conf import make_creator
from elasticluster.exceptions import ConfigurationError, ElastiClusterError, UsageError
from elasticluster.setup.systems import catalog
from elasticluster.setup.variables import convert_variables

SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
STOP_ATTEMPTS = 3
EXIT_INTERRUPTED = 130


def say(message: str) -> None:
    with contextlib.suppress(OSError):  # a closed terminal must not prevent the cleanup
        os.write(sys.stderr.fileno(), f"{message}\n".encode())


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="scripts/test --live", description=__doc__)
    add = parser.add_argument
    add("template", metavar="TEMPLATE")
    add("-c", "--config", type=Path, default="~/.elasticluster/config", help="default: %(default)s")
    add("--report", type=Path, metavar="FILE", help="default: build/CLUSTER.json")
    add("-y", "--yes", action="store_true", help="do not ask for confirmation")
    return parser.parse_args()


def find_workers(template: Any) -> tuple[str, str]:
    """Return the system to test and the node kind to resize."""
    if template.extra.get("volumes"):
        raise ConfigurationError(
            f"Template '{template.name}' has volumes, which the test would write to and leave behind.",
            hint="Use a copy of the template without `volumes`.",
        )
    groups = template.setup.args.get("groups", {})
    scaled = template.elastic if template.autoscaler else ()
    kinds = [kind for kind, nodes in template.kinds.items() if nodes.count or kind in scaled]
    found = [
        (system, kind)
        for kind in kinds
        for system in SYSTEMS
        if load_driver(system).worker_group in catalog().expand_aliases(groups.get(kind, ()))
    ]
    if len(found) != 1 or len(kinds) < 2 or (template.autoscaler and found[0][1] not in template.elastic):
        workers = ", ".join(f"{system} on {kind}" for system, kind in found) or "none"
        raise ConfigurationError(
            f"Template '{template.name}' needs a frontend and exactly one kind of worker. Found: {workers}.",
            hint=f"Use a copy of the template that has only one of these systems: {', '.join(SYSTEMS)}.",
        )
    return found[0]


def find_shared_storage(config: Path, template: Any) -> str:
    """Return the user's own storage if the test needs it: an administrator's identity is tied to it."""
    if not (template.autoscaler and template.autoscaler.given_identity):
        return ""
    repository = make_creator(config).create_repository()
    if repository.is_shared:  # its URL may have a password, which must not be on a command line
        raise ConfigurationError("The test cannot use `autoscaler_identity` with a shared database.")
    return str(repository.place)


def confirm() -> bool:
    if not sys.stdin.isatty():
        raise UsageError("Cannot ask for confirmation without a terminal.", hint="Pass --yes.")
    say("Continue? [y/N]")
    return sys.stdin.readline().strip().lower() in ("y", "yes")


def ignore_signals() -> None:
    for number in SIGNALS:
        signal.signal(number, lambda *_: say("Still cleaning up."))


def interrupt(*_args: object) -> None:
    ignore_signals()
    raise KeyboardInterrupt


def run_steps(suite: Lifecycle | managed.ManagedLifecycle, results: dict[str, Any]) -> int:
    """Fill in `results`. Error messages stay out of them, because command output can contain anything."""
    for step in results:
        say(f"{time.strftime('%T')} {step}")
        began = time.monotonic()
        result = results[step] = {"result": "interrupted"}
        try:
            suite.run_step(step)
            result["result"] = "passed"
        except Exception as error:  # noqa: BLE001 - reported
            frames = traceback.extract_tb(error.__traceback__)
            stack = [f"{Path(frame.filename).name}:{frame.lineno} {frame.name}" for frame in frames]
            result.update(result="failed", error=type(error).__name__, stack=stack)
            say(f"Step {step} failed: {error}")
            return 1
        finally:
            result["seconds"] = round(time.monotonic() - began)
    return 0


def destroy(cluster: ClusterUnderTest) -> bool:
    """Stop the cluster. Without `--force`, its record is kept for as long as any resource remains."""
    for attempt in range(STOP_ATTEMPTS):
        time.sleep(10 * attempt)
        try:
            if cluster.exists():
                say(f"Destroying cluster `{cluster.name}`.")
                cluster.run("stop", "--yes", "--wait", cluster.name)
        except (AssertionError, OSError, subprocess.SubprocessError) as error:
            say(str(error))
        else:
            return True
    return False


def run_and_clean_up(driver: BaseDriver, report: dict[str, Any], path: Path) -> int:
    cluster = driver.cluster
    is_managed = report["autoscaler"] == "managed"
    suite, steps = (managed.ManagedLifecycle, managed.STEPS) if is_managed else (Lifecycle, STEPS)
    stop = shlex.join(cluster.build_command("stop", cluster.name))
    say(f"If this process is killed, destroy the cluster with: {stop}")
    cluster.directory.mkdir(mode=0o700, parents=True)
    report["steps"] = {step: {"result": "not run"} for step in steps}
    try:
        for number in SIGNALS:
            signal.signal(number, interrupt)
        status = run_steps(suite(driver), report["steps"])
        ignore_signals()
    except KeyboardInterrupt:
        status = EXIT_INTERRUPTED
    finally:
        report["cleaned_up"] = destroy(cluster)
    if not report["cleaned_up"]:
        status = 1
        say(f"The cluster may still exist and cost money. Destroy it with: {stop}")
    if status == 1:
        say(f"Command log, which may contain secrets: {cluster.log}")
    else:
        shutil.rmtree(cluster.directory)
    path.write_text(json.dumps({"passed": status == 0, **report}, indent=2) + "\n")
    say(f"The test {'did not pass' if status else 'passed'}. Report: {path}")
    return status


def run(options: argparse.Namespace) -> int:
    config = options.config.expanduser().absolute()
    configuration = make_creator(config).configuration
    template = configuration.template(options.template)
    system, kind = find_workers(template)
    name = f"live-{uuid.uuid4().hex[:8]}"
    directory = Path.home() / ".elasticluster" / name
    storage = find_shared_storage(config, template)
    driver = load_driver(system)(
        ClusterUnderTest(name, template.name, config, directory, os.environ, kind, 600, storage)
    )
    variables = convert_variables(template.setup.args.get("environment_vars", {}).get(kind, {}))
    if required := driver.adapt(variables):
        raise ConfigurationError(f"For this test, template '{template.name}' needs: {required}")

    secrets = configuration.list_secret_values(template.name)
    kinds = {
        key: redact_value("", f"{nodes.count} x {nodes.spec.flavor}, image {nodes.spec.image_id}", secrets)
        for key, nodes in template.kinds.items()
    }
    say(f"This test creates the {system} cluster `{name}` on cloud `{template.cloud.section}`:")
    for key, description in kinds.items():
        say(f"  {key}: {description}")
    added = driver.increment
    if template.autoscaler:
        added = min(managed.MAX_ADDED, template.elastic[kind].maximum - template.kinds[kind].count)
    say(f"It adds {added} more of kind {kind} and destroys everything at the end.")
    say("Your cloud bills you for these instances.")
    if not options.yes and not confirm():
        say("Nothing was created.")
        return 1

    peak = {kind: template.kinds[kind].count + added}
    say(f"Checking the credentials and the quota for {peak[kind]} {kind} nodes.")
    with tempfile.TemporaryDirectory() as temporary:
        make_creator(config, storage or temporary).create_cluster(template.name, name, counts=peak).dry_run()

    path = options.report or Path(__file__).parents[2] / "build" / f"{name}.json"
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.open("a").close()
    except OSError as error:
        raise UsageError(
            f"Cannot write {path}: {error.strerror}.", hint="Choose another --report."
        ) from error
    report = {
        "date": time.strftime("%F"),
        "version": version("elasticluster"),
        "provider": template.cloud.type,
        "system": system,
        "autoscaler": "managed" if template.autoscaler else "manual",
        "nodes": kinds,
    }
    return run_and_clean_up(driver, report, path)


def main() -> int:
    try:
        return run(parse_arguments())
    except ElastiClusterError as error:
        say(f"{error.message}\n{error.hint or ''}".strip())
        return error.exit_code
    except KeyboardInterrupt:
        return EXIT_INTERRUPTED


if __name__ == "__main__":
    sys.exit(main())
