"""Image keys, which must reveal from one short tag whether an image has unwanted packages."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from elasticluster.engine.images.keys import ImageContents

PLAIN = ImageContents(software="slurm", base="debian-13", user="debian")
PACKAGES = st.frozensets(st.sampled_from("abcdef"))


def with_packages(packages):
    return replace(PLAIN, packages=frozenset(packages))


@given(PACKAGES, PACKAGES)
def test_image_is_usable_only_if_it_has_no_unrequested_packages(present, wanted):
    expected = len(wanted - present) if present <= wanted else None
    assert with_packages(wanted).count_missing(with_packages(present).key) == expected


@pytest.mark.parametrize("change", [{"software": "x"}, {"base": "x"}, {"user": "x"}, {"cached": True}])
@pytest.mark.parametrize("packages", ["", "ab"])
def test_image_is_unusable_if_any_field_other_than_packages_differs(change, packages):
    wanted = with_packages(packages)
    assert wanted.count_missing(replace(wanted, **change).key) is None


def test_image_key_for_2000_packages_fits_in_a_tag_and_matches_only_the_same_list():
    names = [f"package{number}" for number in range(2000)]  # enough to set every bit of the filter
    key = replace(with_packages(names), cached=True).key
    assert len(key) <= 255
    assert replace(with_packages(names), cached=True).count_missing(key) == 0
    assert replace(with_packages(names[1:]), cached=True).count_missing(key) is None


def test_packages_missing_from_an_image_are_counted_even_for_a_long_package_list():
    names = [f"package{number}" for number in range(70)]
    assert with_packages(names).count_missing(with_packages(names[:50]).key) == 20


@pytest.mark.parametrize("key", ["", "0" * 64, "f" * 64, "a.b.-1", "not a key"])
def test_image_with_a_legacy_or_invalid_key_is_never_reused(key):
    assert with_packages("ab").count_missing(key) is None
