"""Plugin commands are loaded, and a broken one does not affect the others."""

from __future__ import annotations

import argparse
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.cli.app import build_parser, main
from elasticluster.cli.catalog import COMMANDS
from elasticluster.exceptions import UsageError
from elasticluster.subcommands import AbstractCommand, ListClusters, Stop

GOOD = """
from elasticluster.subcommands import AbstractCommand

class Good(AbstractCommand):
    NAME = "good"

    def setup(self, subparsers):
        parser = subparsers.add_parser(self.NAME, help="Be good.")
        parser.set_defaults(func=self.execute)
        parser.add_argument("number", type=int)

    def pre_run(self):
        if self.params.number < 0:
            from elasticluster.exceptions import UsageError
            raise UsageError("Too few.")

    def execute(self):
        print("good", self.params.number, self.params.storage)
        return self.params.number
"""

Install = Callable[..., None]


@pytest.fixture
def install(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Install:
    """Install a package ``odd`` 2.5 with commands; each entry point is given as ``name="module:Class"``."""

    def installed(source: str, module: str = "odd_commands", **points: str) -> None:
        (tmp_path / f"{module}.py").write_text(source)
        info = tmp_path / "odd-2.5.dist-info"
        info.mkdir(exist_ok=True)
        (info / "METADATA").write_text("Metadata-Version: 2.1\nName: odd\nVersion: 2.5\n")
        lines = [f"{name} = {value}" for name, value in points.items()]
        (info / "entry_points.txt").write_text("\n".join(["[elasticluster.commands]", *lines, ""]))
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.delitem(sys.modules, module, raising=False)

    return installed


def test_plugin_command_accepts_global_options_in_any_position(
    install: Install, capsys: pytest.CaptureFixture[str]
) -> None:
    install(GOOD, good="odd_commands:Good")
    assert main(["good", "3", "-s", "/after"]) == 3
    assert main(["-s", "/before", "good", "0"]) == 0
    assert capsys.readouterr() == ("good 3 /after\ngood 0 /before\n", "")


def test_failed_pre_run_check_aborts_plugin_command(
    install: Install, capsys: pytest.CaptureFixture[str]
) -> None:
    install(GOOD, good="odd_commands:Good")
    assert main(["good", "-1"]) == UsageError.exit_code
    assert capsys.readouterr().err.endswith("Error: Too few.\n")


def test_help_lists_plugin_commands(install: Install, capsys: pytest.CaptureFixture[str]) -> None:
    install(GOOD, good="odd_commands:Good")
    with pytest.raises(SystemExit):
        main(["--help"])
    output = capsys.readouterr()
    assert "good Be good." in " ".join(output.out.split())
    assert output.err == ""


def test_plugin_command_runs_even_if_its_parser_sets_no_func_default(
    install: Install, capsys: pytest.CaptureFixture[str]
) -> None:
    install(GOOD.replace("        parser.set_defaults(func=self.execute)\n", ""), good="odd_commands:Good")
    assert main(["good", "0"]) == 0
    assert capsys.readouterr().out == "good 0 None\n"


def test_plugin_option_shadows_global_option_with_the_same_name(
    install: Install, capsys: pytest.CaptureFixture[str]
) -> None:
    source = GOOD.replace('"number", type=int', '"-v", "--value", dest="number", type=int')
    install(source, good="odd_commands:Good")
    assert main(["good", "-v", "4"]) == 4
    assert capsys.readouterr() == ("good 4 None\n", "")


@pytest.mark.parametrize("name", ["help", "init", "extend", "autoscale", "run", "cp"])
def test_plugin_takes_precedence_over_a_newer_built_in_command(
    name: str, install: Install, capsys: pytest.CaptureFixture[str]
) -> None:
    install(GOOD.replace('"good"', repr(name), 1), good="odd_commands:Good")
    assert main([name, "3"]) == 3
    assert capsys.readouterr() == ("good 3 None\n", "")


BROKEN = {
    "missing": ("", "no_such_module:Any", "ModuleNotFoundError: No module named 'no_such_module'"),
    "raising": ("1 / 0", "odd_commands:Any", "ZeroDivisionError: division by zero"),
    "exiting": ("raise SystemExit(3)", "odd_commands:Any", "SystemExit: 3"),
    "attribute": ("", "odd_commands:Any", "AttributeError: module 'odd_commands' has no attribute 'Any'"),
    "foreign": (
        "class Any: pass",
        "odd_commands:Any",
        "odd_commands:Any",
    ),
    "no_class": (
        "Any = 7",
        "odd_commands:Any",
        "odd_commands:Any",
    ),
    "clash": (GOOD.replace('"good"', '"list"'), "odd_commands:Good", "list"),
    "alias": (
        GOOD.replace('help="Be good."', 'aliases=["stop"]'),
        "odd_commands:Good",
        "stop",
    ),
    "half": (
        GOOD.replace('"good"', '"half"').replace("parser.set", "raise RuntimeError('half done'); parser.set"),
        "odd_commands:Good",
        "RuntimeError: half done",
    ),
}


@pytest.mark.parametrize("name", sorted(BROKEN))
def test_broken_plugin_is_skipped_with_a_warning_naming_its_package(
    name: str, install: Install, capsys: pytest.CaptureFixture[str], snapshot: Snapshot
) -> None:
    source, value, problem = BROKEN[name]
    install(GOOD, "good_commands", **{name: value, "good": "good_commands:Good"})
    install(source, **{name: value, "good": "good_commands:Good"})
    assert main(["good", "0"]) == 0
    output = capsys.readouterr()
    assert output.out == "good 0 None\n"
    assert output.err == snapshot(name, "odd", "2.5", problem)
    parser, commands = build_parser(argparse.Namespace())
    assert {type(command) for command in commands.values()} >= {entry.load() for entry in COMMANDS.values()}
    assert name not in commands
    assert parser.format_help().count(f"\n  {name} ") == 0


def test_built_in_commands_do_not_load_plugins(
    install: Install, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    install("1 / 0", broken="odd_commands:Any")
    (tmp_path / "config").touch()
    assert main(["-c", str(tmp_path / "config"), "-s", str(tmp_path / "none"), "list"]) == 0
    assert capsys.readouterr() == ("No clusters found.\n", "")


def test_storage_path_is_not_mistaken_for_a_command(
    install: Install, capsys: pytest.CaptureFixture[str]
) -> None:
    install(GOOD, good="odd_commands:Good")
    assert main(["-s", "list", "good", "0"]) == 0
    assert capsys.readouterr().out == "good 0 list\n"


def test_help_does_not_import_importlib_metadata() -> None:
    program = (
        "import contextlib, sys\nfrom elasticluster.main import main\nsys.argv[1:] = ['--help']\n"
        "with contextlib.suppress(SystemExit): main()\nprint('importlib.metadata' in sys.modules)"
    )
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)
    assert done.stdout.splitlines()[-1] == "False"


def test_third_party_program_can_use_the_documented_command_api(
    capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    class Greet(AbstractCommand):
        def setup(self, subparsers: Any) -> None:
            parser = subparsers.add_parser("greet")
            parser.set_defaults(func=self.execute)

        def execute(self) -> None:
            sys.stdout.write(f"hello {self.params.storage}\n")

    params = argparse.Namespace()
    parser = argparse.ArgumentParser()
    parser.add_argument("--storage", default=str(tmp_path))
    parser.add_argument("--config", default=str(tmp_path / "config"))
    (tmp_path / "config").touch()
    subparsers = parser.add_subparsers()
    for kind in (Greet, ListClusters, Stop):
        kind(params).setup(subparsers)
    for command in ("greet", "list"):
        parser.parse_args([command], namespace=params)
        params.func()
    assert capsys.readouterr().out == f"hello {tmp_path}\nNo clusters found.\n"
