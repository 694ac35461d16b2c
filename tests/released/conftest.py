import pytest
from tests.support.released.simulated_site import create_site


@pytest.fixture
def site(tmp_path):
    with create_site(tmp_path) as site:
        yield site
