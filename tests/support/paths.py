"""Locations in the checkout."""

from pathlib import Path

ROOT = Path(__file__).parents[2]
SUPPORT = ROOT / "tests/support"
RELEASED = ROOT / "tests/released"  # has a directory of samples for each release
STATE_SAMPLES = SUPPORT / "state/samples"
