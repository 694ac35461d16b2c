"""Turn an Excel workbook into text, with one line for each row."""

from __future__ import annotations

import csv
import datetime as dt
import io
import warnings
from typing import NamedTuple

from elasticluster.setup.roster.table import SAVE_AS, RosterError

SIGNATURE = b"PK\x03\x04"

_MAX_UNPACKED = 2**26  # bytes


class Sheet(NamedTuple):
    """A worksheet that is not empty. `separator` is empty if it has only one column."""

    title: str
    text: str
    separator: str


def read_sheets(data: bytes) -> list[Sheet]:
    """Return the sheets that have content, with the visible ones first."""
    try:
        tables = _load(data)
    except Exception as error:  # openpyxl passes on whatever a damaged file makes its parsers raise
        raise RosterError(
            0, f"this is not a text file or a readable .xlsx file: open it, and {SAVE_AS}"
        ) from error
    return [_convert(title, rows) for title, rows in tables.items() if any(map(any, rows))]


def _load(data: bytes) -> dict[str, list[list[str]]]:
    import zipfile

    import openpyxl

    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        if sum(member.file_size for member in archive.infolist()) > _MAX_UNPACKED:
            raise ValueError("the workbook is too large")
    tables = {}
    with warnings.catch_warnings(action="ignore"):  # about styles and extensions
        workbook = openpyxl.load_workbook(io.BytesIO(data), read_only=True, data_only=True)
        for sheet in sorted(workbook.worksheets, key=lambda sheet: sheet.sheet_state != "visible"):
            sheet.reset_dimensions()  # some exports declare a single cell
            tables[sheet.title] = [[*map(_format_cell, row)] for row in sheet.iter_rows(values_only=True)]
    return tables


def _format_cell(value: object) -> str:
    if isinstance(value, float) and value.is_integer():
        value = int(value)
    if isinstance(value, dt.datetime) and value.time() == dt.time():
        value = value.date()
    return "" if value is None else " ".join(str(value).split())


def _convert(title: str, rows: list[list[str]]) -> Sheet:
    width = max(position + 1 for row in rows for position, cell in enumerate(row) if cell)
    if width == 1:  # it may hold a CSV file that was opened with the wrong separator
        return Sheet(title, "\n".join("".join(row) for row in rows), "")
    text = io.StringIO()
    csv.writer(text, delimiter="\t").writerows(
        [*row, *[""] * width][:width] if any(row) else [] for row in rows
    )
    return Sheet(title, text.getvalue(), "\t")
