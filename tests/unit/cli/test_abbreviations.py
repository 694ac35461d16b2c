"""A new option does not make the abbreviation of a released option ambiguous."""

import pytest

from elasticluster.cli.abbreviations import StableAbbreviationParser


@pytest.fixture
def parser():
    parser = StableAbbreviationParser(prog="elasticluster resize")
    for option in ("--discard-data", "--dry-run", "--remove", "--require-check"):
        parser.add_argument(option, action="store_const", const=option, dest="option")
    return parser


@pytest.mark.parametrize(("prefix", "option"), [("--d", "--dry-run"), ("--di", "--discard-data")])
def test_ambiguous_option_prefix_resolves_to_the_option_released_first(parser, prefix, option):
    assert parser.parse_args([prefix]).option == option


def test_ambiguous_option_prefix_is_a_usage_error(parser):
    with pytest.raises(SystemExit) as caught:
        parser.parse_args(["--re"])
    assert caught.value.code == 2
