"""Validate ``notify_url``. It is a secret, so no message quotes it."""

from __future__ import annotations

import contextlib
import re
from urllib.parse import urlsplit


def check_notify_url(url: str | None) -> str:
    """Return an error message, or an empty string if the URL is valid or unset."""
    if not url:
        return ""
    if not re.fullmatch(r"[!-~]+", url):
        return "expected one URL; percent-encode any spaces and non-ASCII characters"
    with contextlib.suppress(ValueError):
        parts = urlsplit(url)
        if parts.scheme in ("http", "https") and parts.hostname and parts.port != 0:
            return ""
    return "expected a URL such as https://HOST/PATH"
