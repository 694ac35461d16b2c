"""Decode text files as editors and shells save them."""

from __future__ import annotations

import codecs


def decode_text(data: bytes, errors: str = "surrogateescape") -> str:
    """Decode UTF-8, or UTF-16 with a byte order mark. Remove the mark and convert Windows line endings."""
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        data = data.decode("utf-16", "replace").encode()
    return data.decode("utf-8-sig", errors).replace("\r\n", "\n")
