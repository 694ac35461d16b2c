# ruff: noqa: INP001 - Ansible loads it by its path
"""Ansible module that downloads and verifies a file. Existing files are verified too.

URLs may contain passwords or signatures, so they appear in no log, message or command line.

Options:
    dest: the file to write. Its checksum is stored in ``DEST.checksum``, so use one name per source.
    urls: tried in order.
    checksum: as ``sha256:HEX``; by default the one published at ``URL.sha512``.
    require_checksum: if false, the first download is trusted when `checksum` is empty.
    reuse: another local file to use instead of downloading, if it matches `checksum`.
    optional: if true, an unavailable file is reported in ``error`` and is not a failure.
"""

from __future__ import annotations

import fcntl
import hashlib
import os
import re
import shutil
import time
from http import HTTPStatus
from http.client import HTTPException, IncompleteRead
from pathlib import Path
from typing import Any
from urllib.error import HTTPError, URLError
from urllib.parse import quote, unquote, urlsplit

from ansible.module_utils.basic import AnsibleModule  # type: ignore[import-untyped]
from ansible.module_utils.urls import open_url  # type: ignore[import-untyped]

ATTEMPTS = 3
TIMEOUT = 30  # seconds without data
CHUNK = 2**20


class ChecksumError(Exception):
    """The download does not match its checksum, or no checksum is available."""


def describe_url(url: str) -> str:
    """Return the host and path of a URL, without credentials and query."""
    parts = urlsplit(url)
    return parts.netloc.rpartition("@")[2] + parts.path


def request(url: str, suffix: str = "") -> Any:
    """Open a URL, with `suffix` appended to its path."""
    parts = urlsplit(quote(url, safe="%/:?#[]@!$&'()*+,;="))
    target = parts._replace(netloc=parts.netloc.rpartition("@")[2], path=parts.path + suffix, fragment="")
    return open_url(
        target.geturl(),
        url_username=unquote(parts.username or ""),
        url_password=unquote(parts.password or ""),
        force_basic_auth=bool(parts.username),
        unredirected_headers=["Authorization"],
        decompress=False,
        timeout=TIMEOUT,
    )


def compute_checksum(path: Path, like: str) -> str:
    """Return a file's checksum, computed with the same algorithm as the checksum given in `like`."""
    algorithm = like.partition(":")[0] or "sha256"
    digest = hashlib.new(algorithm)
    with path.open("rb") as file:
        while chunk := file.read(CHUNK):
            digest.update(chunk)
    return f"{algorithm}:{digest.hexdigest()}"


def matches(path: Path, checksum: str) -> bool:
    """Return whether a file exists and has this checksum."""
    return path.is_file() and compute_checksum(path, checksum) == checksum


def fetch_checksum(url: str) -> str:
    """Download and return the checksum published at ``URL.sha512``.

    The checksum file may split the digits into groups and may include the file name.
    """
    try:
        with request(url, ".sha512") as response:
            text = response.read(CHUNK).decode(errors="replace")
    except HTTPError as error:
        if is_transient(error):
            raise
        request(url).close()  # if the file itself is unavailable, report that
        text = ""
    name = unquote(urlsplit(url).path.rpartition("/")[2])
    found = re.search("[0-9a-f]{128}", re.sub(r"\s", "", text.replace(name or "|", "|")).lower())
    if not found:
        raise ChecksumError("no .sha512 checksum is published beside it; set the role's _checksum variable")
    return f"sha512:{found[0]}"


def download(url: str, path: Path, checksum: str) -> str:
    """Download a file without retrying, and return its checksum."""
    with request(url) as response, path.open("wb") as file:
        shutil.copyfileobj(response, file, CHUNK)
        length = response.headers.get("Content-Length")
        if length and file.tell() < int(length):
            raise ConnectionError(f"the download ended after {file.tell()} of {length} bytes")
    actual = compute_checksum(path, checksum)
    if checksum and actual != checksum:
        message = f"expected checksum {checksum}, got {actual}"
        raise ChecksumError(message) if length else ConnectionError(f"{message}; it may be truncated")
    return actual


def is_transient(error: Exception) -> bool:
    """Return whether a download that failed with `error` should be retried.

    A connection timeout is not retried, because it usually means that there is no route to the host.
    """
    if isinstance(error, HTTPError):
        return error.code >= HTTPStatus.INTERNAL_SERVER_ERROR or error.code == HTTPStatus.TOO_MANY_REQUESTS
    if isinstance(error, URLError):
        return isinstance(error.reason, ConnectionError)
    return isinstance(error, (OSError, IncompleteRead))


def download_with_retries(url: str, path: Path, checksum: str, *, require_checksum: bool) -> str:
    """Download a file, retrying transient errors; return its checksum."""
    attempt = 1
    while True:
        try:
            return download(url, path, checksum or (fetch_checksum(url) if require_checksum else ""))
        except (OSError, HTTPException) as error:
            if attempt == ATTEMPTS or not is_transient(error):
                raise
        time.sleep(attempt)
        attempt += 1


def ensure_file(dest: Path, options: dict[str, Any]) -> dict[str, Any]:
    """Verify or download the file; return the module's result."""
    checksum = options["checksum"].lower()
    stored, part = Path(f"{dest}.checksum"), Path(f"{dest}.part")
    if matches(dest, checksum or stored.read_text()):
        return {"changed": False}
    if options["reuse"] and matches(Path(options["reuse"]), checksum):
        shutil.copyfile(options["reuse"], dest)
        return {"changed": True}
    errors, failed = [], not options["optional"]
    for url in options["urls"]:
        try:
            actual = download_with_retries(url, part, checksum, require_checksum=options["require_checksum"])
        except (OSError, HTTPException, ValueError, ChecksumError) as error:
            part.unlink(missing_ok=True)
            errors.append(f"{describe_url(url)}: {error}")
            failed |= isinstance(error, ChecksumError)
        else:
            part.chmod(0o644)
            stored.write_text(actual)
            part.replace(dest)
            return {"changed": True}
    return {"failed": True, "msg": "; ".join(errors)} if failed else {"error": "; ".join(errors)}


def main() -> None:
    os.umask(0o022)  # sudo keeps a stricter umask of the login user
    options = {
        "dest": {"type": "path", "required": True},
        "urls": {"type": "list", "elements": "str", "required": True, "no_log": True},
        "checksum": {"type": "str", "default": ""},
        "require_checksum": {"type": "bool", "default": True},
        "reuse": {"type": "path"},
        "optional": {"type": "bool", "default": False},
    }
    module = AnsibleModule(options)
    dest = Path(module.params["dest"])
    dest.parent.mkdir(parents=True, exist_ok=True)
    with Path(f"{dest}.checksum").open("a") as lock:  # clusters share the cache on the user's computer
        fcntl.flock(lock, fcntl.LOCK_EX)
        result = ensure_file(dest, module.params)
    (module.fail_json if result.get("failed") else module.exit_json)(**result)


if __name__ == "__main__":
    main()
