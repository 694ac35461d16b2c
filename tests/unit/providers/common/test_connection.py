"""Retries and idempotent creation."""

from __future__ import annotations

import itertools
import logging
import socket
from collections.abc import Callable, Iterable

import pytest
from tests.clouds.assertions import assert_mentions
from tests.support.fakes import FakeClock
from tests.support.providers.stub_client import Client, SdkError
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import CloudProviderError, ThrottledError
from elasticluster.providers.common.connection import Action
from elasticluster.providers.common.errors import ExistsError, NoAnswerError, NotReachedError, is_retryable

URL = "https://cloud.example:5000/v3"


@pytest.fixture
def client() -> Client:
    return Client(clock=FakeClock())


def failing(*errors: type[CloudProviderError]) -> Callable[[object], str]:
    """Return a call that raises these errors in turn, then succeeds."""
    left = iter(errors)

    def work(_: object) -> str:
        for error in left:
            raise SdkError(error)
        return "done"

    return work


@pytest.mark.parametrize("error", [NoAnswerError, NotReachedError, ThrottledError])
def test_call_is_repeated_where_the_cloud_is_silent_or_throttles(
    client: Client, error: type[CloudProviderError]
) -> None:
    assert client.call("look", failing(error, error)) == "done"


@pytest.mark.parametrize("error", [NotReachedError, ThrottledError])
def test_call_that_must_not_be_made_twice_is_repeated_if_nothing_was_done(
    client: Client, error: type[CloudProviderError]
) -> None:
    assert client.call("make it", failing(error), repeat=False) == "done"
    with pytest.raises(NoAnswerError):
        client.call("make it", failing(NoAnswerError), repeat=False)


def test_wrong_answer_is_told_at_once(client: Client) -> None:
    with pytest.raises(CloudProviderError, match=r"look.*No\."):
        client.call("look", failing(CloudProviderError))
    assert client.clock.now() == 0


def test_service_that_has_never_answered_is_given_up_sooner(client: Client) -> None:
    def seconds(errors: Iterable[type[CloudProviderError]]) -> float:
        began = client.clock.now()
        with pytest.raises(NoAnswerError):
            client.call("look", failing(*errors))
        return client.clock.now() - began

    first = seconds([NoAnswerError] * 100)
    assert client.call("look", failing()) == "done"
    assert 30 < first < 45 < seconds([NoAnswerError] * 100) < 80


def test_waiting_is_told_once(client: Client, caplog: pytest.LogCaptureFixture) -> None:
    with caplog.at_level(logging.WARNING):
        for name in ("a", "b"):
            client.call(Action("stop", f"stop the machine '{name}'"), failing(NoAnswerError, NoAnswerError))
    (warning,) = caplog.messages
    assert_mentions(warning, "'a'", 40)


@pytest.mark.parametrize("error", [ExistsError, NoAnswerError])
def test_thing_that_may_have_been_made_is_looked_for_before_it_is_made_again(
    client: Client, error: type[CloudProviderError]
) -> None:
    there: list[str] = []

    def make() -> str:
        there.append("late")
        raise error("Nobody knows.")

    assert client.find_or_make(lambda: next(iter(there), None), make, look=False) == "late"
    assert there == ["late"]


def test_what_passes_is_tried_again_after_pauses_that_double_until_the_time_is_over(client: Client) -> None:
    looks: list[float] = []

    def look() -> None:
        looks.append(client.clock.now())
        raise ThrottledError("Slow down.")

    with pytest.raises(ThrottledError):
        client.retry(look, lambda error: isinstance(error, ThrottledError), 60, first=1, longest=8)
    pauses = [later - earlier for earlier, later in itertools.pairwise(looks)]
    longest = [1, 2, 4, *[8] * (len(pauses) - 3)]
    assert all(most / 2 <= pause <= most for pause, most in zip(pauses, longest, strict=True)), pauses
    assert 60 - 8 <= sum(pauses) <= 60
    with pytest.raises(ThrottledError):
        client.retry(look, lambda error: False, 60)
    assert len(looks) == len(pauses) + 2


def lost(words: str, cause: BaseException | None) -> Exception:
    error = OSError(words)
    error.__context__ = cause
    return error


@pytest.mark.parametrize(
    ("cause", "kind", "values"),
    [
        (ConnectionRefusedError(111, "Connection refused"), NotReachedError, ["Connection refused"]),
        (TimeoutError(), NoAnswerError, []),
        (None, NoAnswerError, []),
    ],
)
def test_lost_connection_says_where_and_why(
    client: Client,
    cause: BaseException | None,
    kind: type[CloudProviderError],
    values: list[str],
    snapshot: Snapshot,
) -> None:
    error = client.connection_error(lost("it is gone", cause), "look", URL)
    assert type(error) is kind
    assert error.message == snapshot(URL, *values)
    other = client.connection_error(
        lost("No connection to http://nova.example/v2: long words", cause), "look", URL
    )
    assert other.message == snapshot("http://nova.example/v2", *values)


def test_name_of_a_host_may_come_back_only_if_it_was_known(client: Client) -> None:
    unknown = lost("Unable to connect", socket.gaierror(-2, "Name or service not known"))
    assert not is_retryable(client.connection_error(unknown, "look", URL))
    client.call("look", failing())
    assert is_retryable(client.connection_error(unknown, "look", URL))
