"""Which images have packages for what is to be installed."""

import pytest
from tests.support.snapshots import Snapshot

from elasticluster.exceptions import ConfigurationError
from elasticluster.setup.releases import check_releases
from elasticluster.setup.settings import Settings

SERVICE = """
class: data
groups: {cache_server: {}}
answers: cache_server
releases: {debian: 12, ubuntu: '22.04', rhel: 9-9, fedora: 40-41}
instead: [store_server, store_client]
"""
DEBIAN, UBUNTU, FEDORA = {"ID": "debian"}, {"ID": "ubuntu", "ID_LIKE": "debian"}, {"ID": "fedora"}
ROCKY = {"ID": "rocky", "ID_LIKE": "rhel centos fedora", "PRETTY_NAME": "Rocky Linux 8.10"}


@pytest.fixture
def settings(tmp_path):
    role = tmp_path / "cache"
    (role / "meta").mkdir(parents=True)
    (role / "meta/service.yml").write_text(SERVICE)
    return lambda **variables: Settings(
        groups={"compute": ("cache_server",)},
        ansible={"ansible_roles_path": str(tmp_path)},
        kind_vars={"compute": variables},
    )


@pytest.mark.parametrize(
    "image",
    [
        {},  # nothing is known before the machine is there
        DEBIAN | {"VERSION_ID": "12"},
        DEBIAN,  # the next release, which has no number yet
        UBUNTU | {"VERSION_ID": "22.04"},
        UBUNTU | {"VERSION_ID": "24.10"},
        ROCKY | {"VERSION_ID": "9.4"},
        FEDORA | {"VERSION_ID": "41"},
    ],
)
def test_image_is_accepted_if_its_os_release_provides_the_required_packages(settings, image):
    check_releases(settings(), {"compute": image})


@pytest.mark.parametrize(
    ("image", "name"),
    [
        (DEBIAN | {"VERSION_ID": "11"}, "debian 11"),
        (UBUNTU | {"VERSION_ID": "20.04"}, "ubuntu 20.04"),  # not taken for Debian 20
        (ROCKY | {"VERSION_ID": "8.10"}, "Rocky Linux 8.10"),
        (ROCKY | {"VERSION_ID": "10.1", "PRETTY_NAME": "Rocky Linux 10.1"}, "Rocky Linux 10.1"),
        (FEDORA | {"VERSION_ID": "42"}, "fedora 42"),
        (FEDORA, "fedora"),
        ({"ID": "alpine", "VERSION_ID": "3.20"}, "alpine 3.20"),
    ],
)
def test_image_is_rejected_if_its_os_release_lacks_the_required_packages(
    settings, image, name, snapshot: Snapshot
):
    with pytest.raises(ConfigurationError) as error:
        check_releases(settings(), {"compute": image})
    assert str(error.value) == snapshot(
        "compute",
        "cache",
        name,
        "debian",
        "12",
        "ubuntu",
        "22.04",
        "9",
        "fedora",
        "40",
        "41",
        "cache_packages",
        "store_server",
        "store_client",
    )


def test_custom_package_list_bypasses_the_os_release_check(settings):
    check_releases(settings(cache_packages="cached"), {"compute": DEBIAN | {"VERSION_ID": "11"}})


def test_os_release_without_ganglia_packages_is_rejected_with_suggested_alternatives(snapshot: Snapshot):
    ganglia = Settings(groups={"compute": ("ganglia_monitor",)})
    with pytest.raises(ConfigurationError) as error:
        check_releases(ganglia, {"compute": DEBIAN | {"VERSION_ID": "13"}})
    assert str(error.value) == snapshot(
        "compute",
        "ganglia",
        "debian",
        "13",
        "12",
        "ubuntu",
        "22.04",
        "24.04",
        "9",
        "ganglia_packages",
        "prometheus_server",
        "prometheus_node",
    )
