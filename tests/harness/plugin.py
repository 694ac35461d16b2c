"""Pytest plugin for selection, prerequisites, timeouts and order, based on markers and `levels`."""

from __future__ import annotations

import contextlib
import gc
import os
import signal
from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import replace
from fnmatch import fnmatchcase
from pathlib import Path

import pytest
from tests.harness.levels import (
    LEVELS,
    START_FIRST,
    Placement,
    get_lowest_level,
    list_groups,
    list_possible_groups,
    place_test,
)
from tests.harness.namespace import (
    can_isolate,
    count_blocked_connections,
    isolate_network,
    remember_namespace,
)
from tests.harness.network import confine_to_loopback
from tests.harness.prerequisites import PREREQUISITES, explain_missing

pytest_plugins = ["tests.harness.summary"]
pytest.register_assert_rewrite("tests.support")

PLACEMENT = pytest.StashKey[Placement]()
EARLIER_STEPS = pytest.StashKey[list[pytest.Item]]()
PASSED = pytest.StashKey[bool]()
BLOCKED = pytest.StashKey[int]()


def pytest_addoption(parser: pytest.Parser) -> None:
    add = parser.getgroup("elasticluster").addoption
    names = {"action": "extend", "type": lambda text: text.split(","), "default": [], "metavar": "NAME,..."}
    add("--level", choices=LEVELS, help="level to run (default: 'default', or every test in the given paths)")
    add("--group", help="run only these groups of the level", **names)
    add("--without", help="skip the tests that need these prerequisites, even in CI", **names)
    add("--write-prerequisites", type=Path, metavar="FILE", help="list what the selected tests need")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "e2e: needs a Docker engine")
    config.addinivalue_line("markers", "integration: runs at the integration and full levels")
    config.addinivalue_line("markers", "full: runs only at the full level, even if also marked integration")
    config.addinivalue_line("markers", "ordered: the file's tests are consecutive steps on one cluster")
    config.addinivalue_line("markers", "lowest_versions: is repeated with the lowest dependency versions")
    config.addinivalue_line("markers", f"requires(*names): needs some of {', '.join(PREREQUISITES)}")
    if config.option.help:
        return
    _stop_ignoring_signals()
    level = _select_level(config)
    _check_names(f"{level}-level group", config.option.group, list_groups(level))
    _check_names("prerequisite", config.option.without, PREREQUISITES)


def _stop_ignoring_signals() -> None:
    """Replace signals ignored by `nohup` or `&` with handlers, which child processes do not inherit."""
    for number in (signal.SIGHUP, signal.SIGINT):
        if signal.getsignal(number) is signal.SIG_IGN:
            signal.signal(number, lambda *_: None)


def _check_names(kind: str, names: Iterable[str], known: Collection[str]) -> None:
    for name in names:
        if name not in known:
            raise pytest.UsageError(f"Unknown {kind} '{name}'. Choose from: {', '.join(known)}.")


def _select_level(config: pytest.Config) -> str:
    tests = (config.rootpath / "tests").resolve()
    paths = [(config.invocation_params.dir / path).resolve() for path in config.option.file_or_dir]
    narrowed = paths and not any(tests.is_relative_to(path) for path in paths)
    return config.option.level or ("full" if narrowed else "default")


def _get_path(item: pytest.Item) -> str:
    return item.nodeid.partition("::")[0].removeprefix("tests/")


def _place_item(item: pytest.Function) -> Placement:
    params = item.callspec.params if hasattr(item, "callspec") else {}
    traits = {
        *(f"fixture:{name}" for name in item.fixturenames),
        *(f"marker:{marker.name}" for marker in item.iter_markers()),
        *(f"param:{name}={value}" for name, value in params.items() if isinstance(value, str)),
    }
    placement = place_test(_get_path(item), frozenset(traits))
    marked = {name for marker in item.iter_markers("requires") for name in marker.args}
    _check_names(f"prerequisite of {item.nodeid}:", marked, PREREQUISITES)
    return replace(placement, requires=placement.requires | marked)


def _check_level(item: pytest.Item, placement: Placement) -> None:
    """Reject a test whose level does not run its group, because it would silently be left out."""
    expected = get_lowest_level(placement.group)
    if placement.level not in (expected, "full"):
        remedy = "Remove its `integration` marker" if expected == "default" else f"Mark it `{expected}`"
        raise pytest.UsageError(
            f"{item.nodeid} is at the {placement.level} level, which does not run its group "
            f"'{placement.group}'. {remedy}, or change its group in tests/harness/levels.py."
        )


def _rank_file(item: pytest.Item) -> int:
    return next(rank for rank, glob in enumerate([*START_FIRST, "*"]) if fnmatchcase(_get_path(item), glob))


@pytest.hookimpl(wrapper=True)
def pytest_collection():
    """Exempt the collected tests and the imported SDKs from garbage collection, which would rescan them."""
    gc.disable()
    try:
        return (yield)
    finally:
        gc.freeze()
        gc.enable()


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Do not import a file that can contain none of the selected tests."""
    tests = config.rootpath / "tests"
    if collection_path.match("test_*.py") and collection_path.is_relative_to(tests):
        possible = list_possible_groups(collection_path.relative_to(tests).as_posix())
        if {*possible}.isdisjoint(config.option.group or list_groups(_select_level(config))):
            return True
    return None


@pytest.hookimpl(tryfirst=True)  # before -m and -k deselect anything
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Function]) -> None:
    level = _select_level(config)
    groups = config.option.group or list_groups(level)
    selected, deselected = [], []
    steps = defaultdict(list)
    for item in items:
        placement = item.stash[PLACEMENT] = _place_item(item)
        _check_level(item, placement)
        if level not in (placement.level, "full") or placement.group not in groups:
            deselected.append(item)
            continue
        selected.append(item)
        item.user_properties.append(("group", placement.group))
        if config.option.timeout is None and not item.get_closest_marker("timeout"):
            # A signal lets fixtures delete their containers, but an in-process CLI takes over SIGALRM.
            method = "signal" if "docker" in placement.requires else "thread"
            item.add_marker(pytest.mark.timeout(placement.timeout, method=method))
        if placement.ordered:
            item.stash[EARLIER_STEPS] = steps[item.path].copy()
            steps[item.path].append(item)
    config.hook.pytest_deselected(items=deselected)
    items[:] = sorted(selected, key=_rank_file) if hasattr(config, "workerinput") else selected


def pytest_collection_finish(session: pytest.Session) -> None:
    options = session.config.option
    if options.write_prerequisites:
        needs = (item.stash[PLACEMENT].requires for item in session.items)
        names = {name for need in needs if need.isdisjoint(options.without) for name in need}
        options.write_prerequisites.write_text("".join(f"{name}\n" for name in sorted(names)))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item):
    requires = item.stash[PLACEMENT].requires
    with contextlib.ExitStack() as stack:
        if requires.isdisjoint({"docker", "iproute"}):
            stack.enter_context(confine_to_loopback())
            if "registry" not in requires and can_isolate():
                stack.enter_context(isolate_network())
                item.stash[BLOCKED] = count_blocked_connections()
        return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(fixturedef: pytest.FixtureDef):
    """Tear a shared fixture down in its own network namespace, because the next test may use another."""
    if fixturedef.scope == "function" or not can_isolate():
        return (yield)
    stack, enter = contextlib.ExitStack(), remember_namespace()
    fixturedef.addfinalizer(stack.close)  # finalizers run in reverse order
    try:
        return (yield)
    finally:
        fixturedef.addfinalizer(lambda: stack.enter_context(enter()))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_teardown(item: pytest.Item):
    yield
    if BLOCKED in item.stash and (count := count_blocked_connections() - item.stash[BLOCKED]):
        pytest.fail(
            f"The test or one of its subprocesses tried to reach another host ({count} attempts, all "
            "blocked). To find the process, run the test under `strace -f -e trace=execve,connect`.",
            pytrace=False,
        )


@pytest.hookimpl(tryfirst=True)  # before any fixture
def pytest_runtest_setup(item: pytest.Item) -> None:
    requires = item.stash[PLACEMENT].requires
    if excluded := sorted(requires.intersection(item.config.option.without)):
        pytest.skip(f"needs {', '.join(excluded)}: excluded by --without")
    if missing := "; ".join(filter(None, map(explain_missing, sorted(requires)))):
        if os.environ.get("CI"):
            pytest.fail(missing, pytrace=False)
        pytest.skip(missing)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item):
    report = yield
    if report.when == "call":
        item.stash[PASSED] = report.passed
        if report.failed and EARLIER_STEPS in item.stash:
            note = (
                f"This test may rely on the steps above it. Reproduce it by running all of {item.path.name}."
            )
            unmet = [step.name for step in item.stash[EARLIER_STEPS] if not step.stash.get(PASSED, False)]
            lines = [note, *(f"Failed or not run: {name}" for name in unmet)]
            report.sections.append(("ordered steps", "\n".join(lines)))
    return report
