"""The paths that a copy's sources and destination stand for."""

import getpass
import os
import re
from pathlib import Path
from random import Random

import pytest
from tests.support.path_spellings import expand_in_bash, generate_tree, spell_home, spell_source

from elasticluster._node.files.spelling import Expander, SpellingError


@pytest.fixture(autouse=True)
def home(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("HOME", str(tmp_path))


def normalize(paths):
    """Drop the paths that do not exist, and doubled or trailing slashes, in which Bash is inconsistent."""
    return {re.sub("/+", "/", path).rstrip("/") for path in paths if os.path.lexists(path)}


@pytest.mark.requires("linux")
@pytest.mark.parametrize("seed", [0, 1, *(pytest.param(n, marks=pytest.mark.full) for n in range(2, 40))])
def test_sources_expand_as_in_bash(seed):
    random = Random(seed)  # noqa: S311 - reproducible test data
    generate_tree(random, Path("tree"))
    cases = [(spell_home(random, getpass.getuser()), *spell_source(random, "tree")) for _ in range(200)]
    expanded = expand_in_bash(prefix + word for prefix, _, word in cases)
    for (prefix, typed, _), expected in zip(cases, expanded, strict=True):
        paths = [path for path, _ in Expander(os.environ).expand(prefix + typed)]
        assert normalize(paths) == normalize(expected), prefix + typed
        assert all(map(os.path.lexists, paths)) == all(map(os.path.lexists, expected)), prefix + typed


@pytest.mark.parametrize(
    ("typed", "path"),
    [
        ("$DIR/${NAME}_1/", "/a b/*_1/"),
        (r"\$DIR/a\ b/\~/\*", "$DIR/a b/~/*"),
        (r"a\b/cost$5/a~/{c}/$", r"a\b/cost$5/a~/{c}/$"),
        ("new[1]/what?", "new[1]/what?"),
        ("$old/x", "$old/x"),
    ],
)
def test_destination_expands_variables_and_escapes(typed, path):
    Path("$old").mkdir()
    assert Expander({"DIR": "/a b", "NAME": "*"}).expand_destination(typed) == path


@pytest.mark.parametrize(
    "typed",
    [
        "$UNSET/x",
        "a$EMPTY",
        "${A:-b}",
        "${A",
        "$(pwd)/x",
        "`pwd`",
        "~no-such-user/x",
        "~+",
        "*",
        "r?/x",
    ],
)
def test_destination_that_could_be_misread_is_rejected(typed):
    Path("r1").mkdir()
    with pytest.raises(SpellingError):
        Expander({"EMPTY": "", "A": "a"}).expand_destination(typed)


@pytest.mark.parametrize("typed", ["[[:typo:]]", "{1..999999999}", "*/$UNSET"])
def test_unsupported_source_pattern_is_rejected(typed):
    Path("a").mkdir()
    with pytest.raises(SpellingError):
        list(Expander({}).expand(typed))
