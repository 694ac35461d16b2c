"""Recognize the rows of people who have left a course, or have not been admitted to it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from elasticluster.setup.roster.columns import EMAIL_RE, fold, simplify_heading
from elasticluster.setup.roster.table import Row

# Headings, without accents, spaces and punctuation.
_SUBJECT = (
    "(student|participant|attendee|user|member|course|class|section|roster|reg|registration|enroll?(ment)?|enrl"
    "|admission|booking|anmelde|anmeldungs|teilnahme|belegungs|zulassungs)*"
)
_STATUS_HEADING_RE = re.compile(
    rf"(?!state$){_SUBJECT}(status|state)(code|desc(ription)?)?|enroll?ment|registration|adddrop"
    "|statut|estado|estatus|stato|situacao"
)
_PRESENT_HEADING_RE = re.compile("(is)?(enrolled|registered|admitted|active)|zugelassen|angemeldet")
_ABSENT_HEADING_RE = re.compile("(is|has|on)?(dropped|withdrawn|waitlist(ed)?|waitinglist|suspended)")
_YES_RE = re.compile("y(es)?|true|x|1|ja")
_NO_RE = re.compile("no?|false|0|nein")

_PLAIN = (
    "(web )?(drop(ped)?|withdr(awn|ew)|wait(ing)? ?list(ed)?|(un|not )enrolled|not admitted"
    "|inactive|suspended)"
)
_PLAIN_RE = re.compile(_PLAIN)
_STATUS_RE = re.compile(
    rf"""^(w|wd|wf|wp|wl|dd|dw|dr)$ | \b(
        {_PLAIN.replace(" ", "[ ]")} | withdrawal | withdraw | waiting | left | removed | deleted | expelled
        | cancell?ed | concluded | disabled | not[ ](current|active)
        | declined | denied | rejected | disenrolled | (de|un|not[ ])registered | not[ ](accepted|approved)
        | abgemeldet | abgelehnt | storniert | warteliste | exmatrikuliert | zuruckgetreten | gesperrt
        | nicht[ ](zugelassen|angemeldet) | desinscrite? | abandon\w* | liste[ ]d[ ]attente | refusee?
        | annulee? | suspendue? | baja | lista[ ]de[ ]espera | retirad[oa] | cancelad[oa] | rechazad[oa]
    )\b""",
    re.VERBOSE,
)
_PROMOTED_RE = re.compile(r"\b(from|off) (the )?wait(ing)? ?list\b")
_PRESENT_RE = re.compile(r"(re ?)?(enrolled|registered|admitted)\b|(web registered|active|current)\b")
_HISTORY_RE = re.compile(
    r"\b((was|after|previously|formerly) (on )?(the )?\w+( list\w*)?|add drop|waiting for)\b"
)
_DENIAL_RE = re.compile("not (dropped|withdrawn|wait ?listed|suspended)")
_GRADE_RE = re.compile(r"[\d.,/% ]+")
_NAME_CELLS = 2


def _simplify(cell: str) -> str:
    return " ".join(re.findall(r"[^\W_]+", fold(cell)))


def is_status_heading(heading: str) -> bool:
    patterns = (_STATUS_HEADING_RE, _PRESENT_HEADING_RE, _ABSENT_HEADING_RE)
    return any(pattern.fullmatch(simplify_heading(heading)) for pattern in patterns)


def says_absent(heading: str, cell: str) -> bool:
    """Return whether a cell in a column of statuses says that its person is not in the course.

    >>> says_absent("Status", "**Web Drop**"), says_absent("Enrolled", "No"), says_absent("Dropped", "No")
    (True, True, False)
    """
    heading, text = simplify_heading(heading), _simplify(cell)
    if _PRESENT_HEADING_RE.fullmatch(heading) and _NO_RE.fullmatch(text):
        return True
    if _ABSENT_HEADING_RE.fullmatch(heading) and _YES_RE.fullmatch(text):
        return True
    if _PRESENT_RE.match(text):  # as in "Enrolled (was waitlisted)"
        text = _HISTORY_RE.sub("", text)
    return not _DENIAL_RE.fullmatch(text) and bool(_STATUS_RE.search(_PROMOTED_RE.sub("", text)))


def is_about_enrollment(heading: str, cells: Iterable[str]) -> bool:
    """Return False for a column of other statuses, such as "Undergraduate" and "Full-time"."""
    return any(_PRESENT_RE.match(_simplify(cell)) or says_absent(heading, cell) for cell in cells)


def find_plain_status(cells: Iterable[str]) -> str:
    """Return the first cell that is unmistakably such a status, for columns whose meaning is unknown."""
    return next((cell for cell in cells if _PLAIN_RE.fullmatch(_simplify(cell))), "")


def has_grades(cells: Iterable[str]) -> bool:
    """In a gradebook, "Dropped" refers to a student's lowest score."""
    return any(map(_GRADE_RE.fullmatch, cells))


def list_cells_after_name(row: Row) -> Sequence[str]:
    """Return the cells that cannot be part of the name in a row without a header."""
    return row.cells[1 if EMAIL_RE.search(row.get(0)) else _NAME_CELLS :]
