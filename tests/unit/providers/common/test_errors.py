"""Translation of cloud errors."""

from __future__ import annotations

import pytest

from elasticluster.exceptions import CloudProviderError, ImageError, InstanceError, QuotaError
from elasticluster.providers.common.errors import Translation, translate_message

TABLE = (
    Translation(r"^LimitExceeded: ", QuotaError, "Ask for more."),
    Translation(r"no such image|^Limit", ImageError),
)


@pytest.mark.parametrize(
    ("message", "kind", "hint"),
    [
        ("LimitExceeded: no such image", QuotaError, "Ask for more."),
        ("Whatever: no such image", ImageError, ""),
        ("Whatever: LimitExceeded: ", InstanceError, ""),
    ],
    ids=["the first that fits", "anywhere", "none fits"],
)
def test_cloud_error_message_is_mapped_to_an_exception_class_and_a_hint(
    message: str, kind: type[CloudProviderError], hint: str
) -> None:
    error = translate_message(TABLE, message, "make an instance for node 'a'", InstanceError)
    assert type(error) is kind
    assert message in error.message
    assert "'a'" in error.message
    assert error.hint == hint
