"""Text for CSV files."""

from __future__ import annotations

import re

from elasticluster.naming import printable

_FORMULA_RE = re.compile(r"""(^|;)(?=[\s"]*[-+=@])""")  # in many locales, spreadsheets split at semicolons


def format_text(text: str) -> str:
    """Return a cell that a spreadsheet does not evaluate and a terminal does not interpret."""
    return _FORMULA_RE.sub(r"\1'", printable(text))
