"""Errors of clouds as classes of ours, by a table; what is tried again is decided by the class."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass

from elasticluster.exceptions import CloudProviderError, SecurityGroupError, ThrottledError


class NoAnswerError(CloudProviderError):
    """The cloud did not answer, or failed on the way: nobody knows whether it did what was asked."""


class NotReachedError(NoAnswerError):
    """Nobody got the call, so nothing was done."""


class ExistsError(CloudProviderError):
    """There is such a thing already: another call has made it."""


class InUseError(SecurityGroupError):
    """Something still uses the security group."""


def may_pass(error: CloudProviderError) -> bool:
    """Return whether the same call may succeed a little later."""
    return isinstance(error, (NoAnswerError, ThrottledError))


@contextmanager
def unless(is_fine: Callable[[CloudProviderError], bool]) -> Iterator[None]:
    """End a ``with`` block without a word at some errors."""
    try:
        yield
    except CloudProviderError as exc:
        if not is_fine(exc):
            raise


@dataclass(frozen=True, slots=True)
class Translation:
    """What an error of a cloud means.

    Attributes:
        pattern: regular expression, searched for in the message (``CODE: MESSAGE`` where there are codes).
        hint: what to do about it; empty if there is nothing to say.
    """

    pattern: str
    error: type[CloudProviderError]
    hint: str = ""


def translated(
    table: Sequence[Translation],
    said: str,
    doing: str,
    default: type[CloudProviderError] = CloudProviderError,
) -> CloudProviderError:
    """Return the error for a message of a cloud, to be raised ``from`` the library's.

    Args:
        table: the first entry that matches counts.
        said: the message; it follows "Cannot DOING: ".
        doing: what could not be done, like ``make the network 'x'``.
        default: class of an error that says nothing more precise.
    """
    for known in table:
        if re.search(known.pattern, said):
            return known.error(f"Cannot {doing}: {said}", hint=known.hint)
    return default(f"Cannot {doing}: {said}")


def causes(exc: BaseException) -> Iterator[BaseException]:
    """Return an error and all those that it was raised from or that it carries, each once."""
    todo = [exc]
    seen: set[int] = set()
    while todo:
        one = todo.pop()
        if id(one) not in seen:
            seen.add(id(one))
            yield one
            inner = (one.__cause__, one.__context__, getattr(one, "reason", None), *one.args)
            todo += [each for each in inner if isinstance(each, BaseException)]
