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
def test_call_is_retried_on_no_response_or_throttling(
    client: Client, error: type[CloudProviderError]
) -> None:
    assert client.call("look", failing(error, error)) == "done"


@pytest.mark.parametrize("error", [NotReachedError, ThrottledError])
def test_non_idempotent_call_is_retried_only_if_it_had_no_effect(
    client: Client, error: type[CloudProviderError]
) -> None:
    assert client.call("make it", failing(error), repeat=False) == "done"
    with pytest.raises(NoAnswerError):
        client.call("make it", failing(NoAnswerError), repeat=False)


def test_permanent_error_is_raised_immediately(client: Client) -> None:
    with pytest.raises(CloudProviderError, match=r"look.*No\."):
        client.call("look", failing(CloudProviderError))
    assert client.clock.now() == 0


def test_timeout_is_shorter_if_the_service_has_never_responded(client: Client) -> None:
    def seconds(errors: Iterable[type[CloudProviderError]]) -> float:
        began = client.clock.now()
        with pytest.raises(NoAnswerError):
            client.call("look", failing(*errors))
        return client.clock.now() - began

    first = seconds([NoAnswerError] * 100)
    assert client.call("look", failing()) == "done"
    assert 30 < first < 45 < seconds([NoAnswerError] * 100) < 80


def test_retry_warning_is_logged_once(client: Client, caplog: pytest.LogCaptureFixture) -> None:
    with caplog.at_level(logging.WARNING):
        for name in ("a", "b"):
            client.call(Action("stop", f"stop the machine '{name}'"), failing(NoAnswerError, NoAnswerError))
    (warning,) = caplog.messages
    assert_mentions(warning, "'a'", 40)


@pytest.mark.parametrize("error", [ExistsError, NoAnswerError])
def test_create_call_is_not_repeated_if_it_succeeded_despite_an_error(
    client: Client, error: type[CloudProviderError]
) -> None:
    there: list[str] = []

    def make() -> str:
        there.append("late")
        raise error("Nobody knows.")

    assert client.find_or_make(lambda: next(iter(there), None), make, look=False) == "late"
    assert there == ["late"]


def test_transient_errors_are_retried_with_backoff_until_timeout(client: Client) -> None:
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
def test_connection_error_reports_url_and_cause(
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


def test_dns_failure_is_retried_only_after_a_successful_call(client: Client) -> None:
    unknown = lost("Unable to connect", socket.gaierror(-2, "Name or service not known"))
    assert not is_retryable(client.connection_error(unknown, "look", URL))
    client.call("look", failing())
    assert is_retryable(client.connection_error(unknown, "look", URL))
