"""A cloud client for an imaginary SDK."""

from __future__ import annotations

from elasticluster.exceptions import CloudProviderError
from elasticluster.providers.common.connection import CloudClient


class SdkError(Exception):
    """An SDK exception that carries the provider error it translates to."""

    def __init__(self, means: type[CloudProviderError]) -> None:
        super().__init__("No.")
        self.means = means


class Client(CloudClient[None]):
    @property
    def api(self) -> None:
        return None

    def get_sdk_errors(self) -> tuple[type[Exception], ...]:
        return (SdkError,)

    def translate(self, exc: Exception, doing: str, default: type[CloudProviderError]) -> CloudProviderError:
        assert isinstance(exc, SdkError)
        return exc.means(f"Cannot {doing}: {exc}")
