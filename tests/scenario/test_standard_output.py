"""`-` in place of an output file means standard output."""

import io
import sys
import zipfile

import pytest
from tests.simulation.world import create_world

from elasticluster.cli import gc3pie
from elasticluster.cli.app import main

ARCHIVES = {"logs a --bundle -": "events.jsonl", "export a -o -": "a.json"}


@pytest.fixture
def world(tmp_path, monkeypatch):
    with create_world("fake", tmp_path) as world:
        world.ok("start a")
        (tmp_path / "here").mkdir()
        monkeypatch.chdir(tmp_path / "here")
        yield world
    assert [*(tmp_path / "here").iterdir()] == []


def test_archives_are_written_to_standard_output_unless_it_is_a_terminal(world, monkeypatch):
    for command, member in ARCHIVES.items():
        stdout = io.TextIOWrapper(io.BytesIO(), write_through=True)
        monkeypatch.setattr(sys, "stdout", stdout)
        assert main(command.split()) == 0
        data = stdout.buffer.getvalue()
        assert (data[:2], data[-22:-20]) == (b"PK", b"PK")  # with no message before or after it
        assert member in zipfile.ZipFile(io.BytesIO(data)).namelist()
        monkeypatch.setattr(stdout, "isatty", lambda: True)
        assert (main(command.split()), stdout.buffer.getvalue()) == (2, data)


def test_gc3pie_sections_are_printed(world, monkeypatch):
    monkeypatch.setattr(gc3pie, "snippet", lambda _: "[resource/a]\n")
    assert "[resource/a]" in world.ok("gc3pie-config a --append -")
