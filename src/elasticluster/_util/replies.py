"""The one decoder for what nodes send. A reply is data: it matches its declared type, or it is rejected.

The types are those of :mod:`.decoding`. Unknown fields are dropped, because a node's program may come from
another release or from a custom role. Scalars are limited to what later code can handle:

- ``str`` can be a file name or an argument. To display text, declare :data:`Line` instead.
- ``bytes`` is any string, in UTF-8.
- ``int`` and ``float`` are finite and of bounded size.
- ``Any`` is of bounded depth.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable
from typing import Annotated, Any, TypeAlias, TypeVar

from elasticluster._util.decoding import Decoders, WrongTypeError, check_type, decode_float
from elasticluster.exceptions import ReadinessError
from elasticluster.model import Json
from elasticluster.naming import printable

T = TypeVar("T")

MAX_SIZE = 2**27
"""The default limit on a reply's size, in bytes."""

_MAX_NUMBER = 2**92  # file times in nanoseconds are the largest
_MAX_DEPTH = 50
_MAX_PROBLEM, _MAX_EXCERPT = 300, 60  # characters
_UNUSABLE_RE = re.compile("[\0\ud800-\udc7f\udd00-\udfff]")  # the other surrogates stand for raw bytes

Line: TypeAlias = Annotated[str, "any value"]
"""Text to display, as one printable line. Custom roles may send a number or another value instead."""

Flag: TypeAlias = Annotated[bool, "any value"]
"""A boolean. Custom roles may send 0, 1 or another value instead."""


class ReplyError(ReadinessError):
    """A node's reply is invalid, so its answer is unknown."""


def reject_reply(problem: str, *, node: str, request: str) -> ReplyError:
    """Return the error for an invalid reply. `request` completes "an invalid reply to …"."""
    if len(problem) > _MAX_PROBLEM:
        problem = f"{problem[: _MAX_PROBLEM // 2]}…{problem[-_MAX_PROBLEM // 2 :]}"
    return ReplyError(f"{node} sent an invalid reply to {request}: {printable(problem)}")


def decode_reply(kind: type[T], data: str | bytes, *, node: str, request: str, limit: int = MAX_SIZE) -> T:
    """Decode a JSON document as `kind`, or raise :class:`ReplyError`."""
    if len(data) > limit:
        raise reject_reply(f"it is larger than {limit} bytes", node=node, request=request)
    text = data if isinstance(data, str) else data.decode(errors="replace")
    try:
        value = json.loads(text)
    except (ValueError, RecursionError):
        raise reject_reply(f"expected JSON, found {_quote(text)}", node=node, request=request) from None
    return convert_reply(kind, value, node=node, request=request)


def convert_reply(kind: type[T], value: Json, *, node: str, request: str) -> T:
    """Finish decoding a value that was declared as ``Any``, because its type depends on its content."""
    try:
        decoded: T = _DECODERS[kind](value, "")
    except WrongTypeError as error:
        raise reject_reply(str(error), node=node, request=request) from None
    return decoded


def decode_lines(pattern: str, text: str, *, node: str, request: str) -> list[re.Match[str]]:
    """Match each nonblank line of a plain-text reply against `pattern`, or raise :class:`ReplyError`."""
    matches = []
    for line in filter(str.strip, text.split("\n")):
        if not (match := re.fullmatch(pattern, printable(line))):
            raise reject_reply(f"unexpected line {_quote(line)}", node=node, request=request)
        matches.append(match)
    return matches


def within(low: float, high: float) -> Callable[[Any], Any]:
    """Return a check for ``Annotated`` that a number is between two inclusive bounds."""

    def check(number: float) -> float:
        if not low <= number <= high:
            raise ValueError(f"expected a number from {low} to {high}")
        return number

    return check


def flatten(text: str) -> str:
    """Turn a node's message into one printable line."""
    return printable("; ".join(filter(None, map(str.strip, text.splitlines()))))


def _quote(text: str) -> str:
    text = text.strip()
    return repr(text[:_MAX_EXCERPT]) + "…" * (len(text) > _MAX_EXCERPT) if text else "nothing"


def _decode_string(value: Json, where: str) -> Json:
    if _UNUSABLE_RE.search(check_type(str, value, where)):
        raise WrongTypeError(where, "expected a string without null characters or lone surrogates")
    return value


def _check_size(number: Json, where: str) -> Json:
    if abs(number) > _MAX_NUMBER:
        raise WrongTypeError(where, "the number is too large")
    return number


def _check_depth(value: Json, where: str) -> Json:
    level = [value]
    for _ in range(_MAX_DEPTH):
        containers = (item for item in level if isinstance(item, list | dict))
        level = [part for item in containers for part in (item.values() if isinstance(item, dict) else item)]
        if not level:
            return value
    raise WrongTypeError(where, "it is nested too deeply")


_DECODERS = Decoders(
    exact=False,
    scalars={
        str: _decode_string,
        Line: lambda value, where: "" if value is None else flatten(str(_check_depth(value, where))),
        Flag: lambda value, _where: bool(value),
        bytes: lambda value, where: check_type(str, value, where).encode(errors="replace"),
        int: lambda value, where: _check_size(check_type(int, value, where), where),
        float: lambda value, where: _check_size(decode_float(value, where), where),
        Any: _check_depth,
    },
)
