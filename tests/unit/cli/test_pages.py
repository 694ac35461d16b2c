"""When ``open`` starts a browser."""

import os
import sys

import pytest

from elasticluster.cli.pages import has_display


@pytest.mark.parametrize(
    ("platform", "variable", "expected"),
    [
        ("linux", "DISPLAY", True),
        ("linux", "WAYLAND_DISPLAY", True),
        ("linux", "TERM", False),
        ("darwin", "TERM", True),
        ("darwin", "SSH_CONNECTION", False),
    ],
)
def test_graphical_display_is_detected_on_linux_and_macos(monkeypatch, platform, variable, expected):
    with monkeypatch.context() as patch:
        patch.setattr(sys, "platform", platform)
        patch.setattr(os, "environ", {variable: "1"})
        assert has_display() is expected
