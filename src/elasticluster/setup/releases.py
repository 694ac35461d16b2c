"""Checks images against the ``releases`` and ``unsupported`` entries of each system."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from itertools import starmap

from elasticluster.exceptions import ConfigurationError
from elasticluster.setup.settings import Settings
from elasticluster.setup.supplied import is_supplied
from elasticluster.setup.systems import ROLES, System

_SOFTWARE = "software"  # in this class, ROLE_packages adds packages instead of replacing them
_OLD_PYTHON = {"debian": "7-10", "ubuntu": "12.04-19.10", "rhel": "5-8"}
_ARCHITECTURES = {"aarch64": "arm64", "amd64": "x86_64", "x86-64": "x86_64"}


def check_releases(settings: Settings, images: Mapping[str, Mapping[str, str]]) -> None:
    """Raise ConfigurationError if a node kind's image has no packages for one of its systems.

    Args:
        images: os-release(5) fields by node kind; empty if unknown.
    """
    problems = [
        f"Node kind '{kind}': {text}"
        for kind, image in images.items()
        for text in find_image_problems(settings, kind, image)
    ]
    if problems:
        raise ConfigurationError("\n".join(problems))


def find_image_problems(settings: Settings, kind: str, image: Mapping[str, str]) -> list[str]:
    """Return the reasons why a node kind's systems cannot run on an image.

    Unknown image properties are assumed to be supported.

    Args:
        image: the os-release(5) fields ``ID``, ``ID_LIKE``, ``VERSION_ID`` and ``ARCHITECTURE``.
    """
    if settings.playbook or not image.get("ID"):
        return []
    groups = settings.expand_groups(kind)
    return [
        problem
        for system in settings.catalog.find_systems(groups)
        if system.kind == _SOFTWARE or not is_supplied(settings, system, kind)
        for problem in _check_system(system, groups, image)
    ]


def _check_system(system: System, groups: Collection[str], image: Mapping[str, str]) -> Iterator[str]:
    override = (
        "." if system.kind == _SOFTWARE else f", or list custom packages in {system.packages_variable}."
    )
    if not _matches(system.releases, image):
        supported = ", ".join(starmap(_format_range, system.releases.items()))
        yield (
            f"no {system.name} packages are available for {_format_os_name(image)}. "
            f"Use an image based on {supported}{override}"
            + (f" Or use the groups {' and '.join(system.instead)}." if system.instead else "")
        )
        return
    if not system.releases and system.folder.parent == ROLES and _matches(_OLD_PYTHON, image):
        yield f"{system.name} needs Python 3.8, which {_format_os_name(image)} lacks. Use a newer image."
    architecture = image.get("ARCHITECTURE", "").lower()
    for entry in system.unsupported:
        if (
            _matches(entry.releases, image)
            and entry.architecture in ("", _ARCHITECTURES.get(architecture, architecture))
            and entry.group in ("", *groups)
        ):
            yield (
                f"{entry.group or system.name} is not supported on {_format_os_name(image)}: {entry.reason}. "
                f"Use another image{override}"
            )


def _matches(releases: Mapping[str, str], image: Mapping[str, str]) -> bool:
    names = [image["ID"], *image.get("ID_LIKE", "").split()]
    versions = next((releases[name] for name in names if name in releases), None)
    if versions is None:
        return not releases
    oldest, _, newest = versions.partition("-")
    if not image.get("VERSION_ID"):  # development releases have no version number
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
