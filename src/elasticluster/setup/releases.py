"""Checks that each system has packages for the image's OS release."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from itertools import starmap

from elasticluster.exceptions import ConfigurationError
from elasticluster.setup.settings import Settings
from elasticluster.setup.systems import System


def check_releases(settings: Settings, images: Mapping[str, Mapping[str, str]]) -> None:
    """Raise ConfigurationError if a node kind's image has no packages for one of its systems.

    Args:
        settings: setup settings.
        images: os-release(5) fields by node kind; empty if unknown.
    """
    problems = [
        text for kind, image in images.items() if image for text in _check_image(settings, kind, image)
    ]
    if problems:
        raise ConfigurationError("\n".join(problems))


def _check_image(settings: Settings, kind: str, image: Mapping[str, str]) -> Iterator[str]:
    if settings.playbook:
        return
    for system in settings.catalog.systems_of(settings.groups.get(kind, ())):
        variable = system.packages_variable
        if not (_has_packages(system, image) or settings.kind_vars.get(kind, {}).get(variable)):
            supported = ", ".join(starmap(_format_range, system.releases.items()))
            yield (
                f"Node kind '{kind}': no {system.name} packages are available for {_format_os_name(image)}. "
                f"Use an image based on {supported}, or list custom packages in {variable}."
                + (f" Or use the groups {' and '.join(system.instead)}." if system.instead else "")
            )


def _has_packages(system: System, image: Mapping[str, str]) -> bool:
    names = [image.get("ID", ""), *image.get("ID_LIKE", "").split()]
    supported = next((system.releases[name] for name in names if name in system.releases), None)
    if supported is None:
        return not system.releases
    oldest, _, newest = supported.partition("-")
    if "VERSION_ID" not in image:  # development releases have no version number
        return not newest
    release, last = _parse_version(image["VERSION_ID"]), _parse_version(newest)
    return _parse_version(oldest) <= release and release[: len(last)] <= last


def _format_range(name: str, releases: str) -> str:
    oldest, _, newest = releases.partition("-")
    if oldest == newest:
        return f"{name} {oldest}"
    return f"{name} {oldest} to {newest}" if newest else f"{name} {oldest} or newer"


def _parse_version(release: str) -> tuple[int, ...]:
    return tuple(map(int, re.findall("[0-9]+", release)))


def _format_os_name(image: Mapping[str, str]) -> str:
    return image.get("PRETTY_NAME") or " ".join(image[key] for key in ("ID", "VERSION_ID") if key in image)
