"""Decode the text files that users save. Nothing else in the client chooses an encoding."""

from __future__ import annotations

import codecs
import io
import math
import re
from typing import NamedTuple

CODE_PAGE = "Windows-1252"
MIXED_ENCODINGS = "this line is in UTF-8, but others are not: correct them, and save the file as UTF-8"

_ENCODINGS = {"utf_8": "UTF-8", "utf_16": "UTF-16", "cp1252": CODE_PAGE}  # in order of preference
_FOLLOWING_BYTES = bytes(range(0x80, 0xC0)).decode("cp1252", "ignore")
_MISREAD_UTF8_RE = re.compile(f"[Â-ÅÎÐÑ][{_FOLLOWING_BYTES}]|[á-ï][{_FOLLOWING_BYTES}]{{2}}")


class DecodedText(NamedTuple):
    """A file's text, with its line endings unchanged. `mark` is its byte order mark, if it has one."""

    text: str
    encoding: str = "UTF-8"
    mark: bytes = b""

    def encode(self, text: str) -> bytes:
        """Return other text in this file's encoding, without the mark, or raise UnicodeEncodeError."""
        codec = {codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}.get(self.mark)
        return text.encode(codec or self.encoding)

    def is_garbled(self, part: str) -> bool:
        """Return whether a part of the text was written in UTF-8, although the file as a whole was not."""
        if self.encoding != CODE_PAGE or part.isascii():
            return False
        is_utf8 = "\ufffd" not in part.encode(CODE_PAGE, "replace").decode(errors="replace")
        return is_utf8 or bool(_MISREAD_UTF8_RE.search(part))

    def find_garbled_line(self, comments: tuple[str, ...]) -> int | None:
        """Return the number of the first garbled line that does not start with a comment character."""
        for number, line in enumerate(io.StringIO(self.text, newline=None), start=1):
            if self.is_garbled(line) and not line.lstrip().startswith(comments):
                return number
        return None


def decode_file(data: bytes) -> DecodedText:
    """Decode a file's content, or raise UnicodeError with advice for the user."""
    if data.isascii():  # the result is the same, but `list` and completion save the import
        return DecodedText(data.decode())

    from charset_normalizer import from_bytes

    # The library's ranking is meant for prose. It would reject a file with keys or passwords as noise, and
    # sometimes prefers the code page although the file is valid UTF-8.
    order = [*_ENCODINGS]
    matches = from_bytes(data, cp_isolation=order, threshold=math.inf, preemptive_behaviour=False)
    if not matches:
        raise UnicodeError(f"expected UTF-8, UTF-16 or {CODE_PAGE}: save the file as UTF-8")
    match = min(matches, key=lambda match: order.index(match.encoding))
    mark = codecs.BOM_UTF8 if match.encoding == "utf_8" else data[:2]
    return DecodedText(str(match), _ENCODINGS[match.encoding], mark if match.bom else b"")
