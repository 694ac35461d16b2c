"""Validate requests and responses against the Compute Engine discovery document.

The document is extracted from Google's client library, which is downloaded but not installed.
"""

from __future__ import annotations

import fcntl
import functools
import json
import re
import subprocess
import sys
import tempfile
import zipfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.harness.namespace import reach_registries

LIBRARY = "google-api-python-client==2.204.1"
CACHE = Path(__file__).parents[3] / ".cache" / "google"
_MEMBER = "googleapiclient/discovery_cache/documents/compute.v1.json"
_PREFIX = "/compute/v1/"
_KINDS = {
    "string": str,
    "integer": int,
    "boolean": bool,
    "number": (int, float),
    "array": list,
    "object": dict,
    "any": object,
}


@dataclass(frozen=True)
class Method:
    """An API method.

    Attributes:
        name: method name, such as ``instances.list``.
        path: pattern for the URL path, with a named group per parameter.
        known: parameter definitions by name.
        request: schema of the request body, if there is one.
        response: schema of the response.
    """

    name: str
    verb: str
    path: re.Pattern[str]
    known: Mapping[str, Any]
    request: Mapping[str, Any] | None
    response: Mapping[str, Any]


@functools.cache
def document() -> Any:
    """Return the discovery document, downloading and caching it on first use."""
    CACHE.mkdir(parents=True, exist_ok=True)
    file = CACHE / f"{LIBRARY}.json"
    with (CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not file.exists():
            with tempfile.TemporaryDirectory(dir=CACHE) as folder, reach_registries():
                pip = [sys.executable, "-m", "pip", "download", "--quiet", "--no-deps", "--dest", folder]
                subprocess.run([*pip, "--disable-pip-version-check", LIBRARY], check=True, timeout=300)
                (wheel,) = Path(folder).glob("*.whl")
                with zipfile.ZipFile(wheel) as archive:
                    (Path(folder) / "new").write_bytes(archive.read(_MEMBER))
                (Path(folder) / "new").rename(file)
    return json.loads(file.read_text(encoding="utf-8"))


@functools.cache
def methods() -> tuple[Method, ...]:
    everywhere = document()["parameters"]
    return tuple(
        Method(
            name=method["id"].removeprefix("compute."),
            verb=method["httpMethod"],
            path=re.compile(_PREFIX + re.sub(r"\{(\w+)\}", r"(?P<\1>[^/]+)", method["flatPath"])),
            known={**everywhere, **method.get("parameters", {})},
            request=method.get("request"),
            response=method.get("response", {"type": "any"}),
        )
        for method in _described(document())
    )


def _described(node: Mapping[str, Any]) -> Iterator[Mapping[str, Any]]:
    yield from node.get("methods", {}).values()
    for inner in node.get("resources", {}).values():
        yield from _described(inner)


def problems(schema: Mapping[str, Any], value: Any, place: str = "body") -> list[str]:
    """Return a value's schema violations."""
    schema = document()["schemas"][schema["$ref"]] if "$ref" in schema else schema
    kind = schema.get("type", "object")
    if not isinstance(value, _KINDS[kind]) or (kind != "boolean" and isinstance(value, bool)):
        return [f"{place}: {value!r} is no {kind}"]
    if isinstance(value, list):
        items = enumerate(value)
        return [
            problem
            for index, item in items
            for problem in problems(schema["items"], item, f"{place}[{index}]")
        ]
    if isinstance(value, dict):
        known, others = schema.get("properties", {}), schema.get("additionalProperties")
        found = [f"{place}.{name}: unknown" for name in value if not others and name not in known]
        inner = {name: known.get(name, others) for name in value if others or name in known}
        return found + [
            problem
            for name, part in inner.items()
            for problem in problems(part, value[name], f"{place}.{name}")
        ]
    if isinstance(value, str) and value not in schema.get("enum", [value]):
        return [f"{place}: {value!r} is not among the values"]
    number = kind == "string" and schema.get("format") in ("int64", "uint64")
    form = r"-?\d+" if number else schema.get("pattern")
    return (
        [f"{place}: {value!r} does not match {form}"] if form and not re.fullmatch(form, str(value)) else []
    )


if __name__ == "__main__":
    document()
