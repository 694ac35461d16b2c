"""Kill a provider's caller between two calls to the cloud."""

import contextlib
import itertools

import pytest

from elasticluster.providers.common.connection import CloudClient


class _Killed(BaseException):
    pass


def is_killed(work, after):
    """Call `work`, letting only `after` calls reach the cloud. Return whether it needed more."""
    use, calls = CloudClient.use, itertools.count()

    def use_or_die(*args, **kwargs):
        if next(calls) >= after:
            raise _Killed
        return use(*args, **kwargs)

    with pytest.MonkeyPatch.context() as patch, contextlib.suppress(_Killed):
        patch.setattr(CloudClient, "use", use_or_die)
        work()
        return False
    return True
