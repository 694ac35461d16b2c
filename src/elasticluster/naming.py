"""Validate and generate names for clusters, nodes and cloud resources."""

from __future__ import annotations

import re
from collections.abc import Collection
from typing import Any

from elasticluster.exceptions import ConfigurationError

CLOUD_GROUP = "elasticluster.cloud_providers"
SETUP_GROUP = "elasticluster.setup_providers"
COMMAND_GROUP = "elasticluster.commands"
"""Entry point groups for plugins."""

NODE_DOMAIN = "elasticluster.internal"
"""DNS domain of the nodes within a cluster."""

_KILO = 1000

CLUSTER_NAME_RE = re.compile(r"[A-Za-z0-9][A-Za-z0-9._+-]{0,99}")
"""Valid cluster names, such as ``slurm13.04``, ``slurm_xl`` and ``slurm+pvfs2``."""

KIND_RE = re.compile(r"[A-Za-z]|[A-Za-z0-9][A-Za-z0-9-]*[A-Za-z-]")
"""Valid node kinds, which are used as host name prefixes (RFC 952, RFC 1123)."""

NODE_NAME_RE = re.compile(r"[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?")
"""Valid node names, which are used as host names (RFC 952, RFC 1123)."""

_MAX_KIND_LENGTH = 57  # leaves six digits for the node index in a 63-character host name

_MAX_NAMES = 5

_OBJECT_NAME_LIMIT = 63  # GCE resource names and DNS labels, the strictest of all (RFC 1035)
_MAX_SUFFIX_LENGTH = 52  # leaves room for the UUID prefix and one letter of the cluster name


def check_cluster_name(name: str) -> str:
    """Validate and return a cluster name.

    Raises:
        ConfigurationError: the name is empty, too long, or unsafe in file names or labels.
    """
    if not CLUSTER_NAME_RE.fullmatch(name):
        raise ConfigurationError(
            f"Invalid cluster name '{name}'.",
            hint="Use up to 100 letters, digits, '.', '_', '+' and '-', starting with a letter or digit.",
        )
    return name


def check_kind(kind: str) -> str:
    """Validate and return a node kind.

    Raises:
        ValueError: the kind is empty, too long, not valid in a host name, or ends in a digit.
    """
    if len(kind) > _MAX_KIND_LENGTH:
        raise ValueError(
            f"node kind '{kind[:_MAX_KIND_LENGTH]}…' is too long for a host name prefix: "
            f"use at most {_MAX_KIND_LENGTH} characters"
        )
    if not KIND_RE.fullmatch(kind):
        raise ValueError(
            f"invalid node kind '{kind}': use letters, digits and hyphens; "
            "begin with a letter or digit and do not end in a digit"
        )
    return kind


def check_node_name(name: str) -> str:
    """Validate and return a node name.

    Raises:
        ValueError: the name is not a valid host name (RFC 952, RFC 1123).
    """
    if not NODE_NAME_RE.fullmatch(name):
        raise ValueError(
            f"invalid node name '{name}': use up to 63 lowercase letters, digits and hyphens, "
            "starting and ending with a letter or digit"
        )
    return name


def new_uuid() -> str:
    """Return a random UUID string."""
    import uuid

    return str(uuid.uuid4())


def printable(text: str) -> str:
    """Replace unprintable characters with ``?`` so that untrusted text is safe to display."""
    return "".join(char if char.isprintable() else "?" for char in text)


def format_names(names: Collection[str]) -> str:
    """Join the first few names and summarize the rest as a count."""
    shown = ", ".join([*names][:_MAX_NAMES])
    rest = len(names) - _MAX_NAMES
    return f"{shown} and {rest} other{'s' if rest > 1 else ''}" if rest > 0 else shown


def is_uuid(text: str) -> bool:
    """Return whether a string is a UUID in canonical form."""
    import uuid

    try:
        return str(uuid.UUID(text)) == text
    except ValueError:
        return False


def name_builder(number: int) -> str:
    """Return the name of an instance that builds a cluster's worker image."""
    return f"image-builder-{number}"


def is_builder(name: str) -> bool:
    """Return whether a node tag is from :func:`name_builder`. The numbers of nodes have three digits.

    >>> is_builder(name_builder(1)), is_builder("image-builder-001")
    (True, False)
    """
    return bool(re.fullmatch(r"image-builder-[1-9][0-9]?", name))


def object_name(cluster: str, uuid: str, suffix: str = "") -> str:
    """Return a name for one of a cluster's cloud resources.

    The name is valid on every cloud (Docker forbids ``+``, and GCE forbids ``._+``). It is only meant to be
    recognizable; the exact names are stored in tags.

    Args:
        cluster: the cluster's name as the user wrote it.
        uuid: the cluster's UUID. Its first eight digits distinguish clusters with the same name.
        suffix: identifies the resource within the cluster, e.g. a node name. Case-insensitive.

    Returns:
        up to 63 characters from ``a-z0-9-``, starting with a letter and unique for each `suffix`.

    >>> object_name("slurm+pvfs2", "1a2b3c4d-5e6f-7081-92a3-b4c5d6e7f809", "compute001")
    'slurm-pvfs2-1a2b3c4d-compute001'
    >>> object_name("13.04", "1a2b3c4d-5e6f-7081-92a3-b4c5d6e7f809")
    'c13-04-1a2b3c4d'
    """
    tail = "-".join(["", uuid[:8], *filter(None, [_to_unique_label(suffix.lower())])])
    head = _to_label(cluster) or "cluster"
    if not head[0].isalpha():
        head = f"c{head}"
    return head[: _OBJECT_NAME_LIMIT - len(tail)].rstrip("-") + tail


def _to_unique_label(text: str) -> str:
    """Convert a string to a DNS label, appending a hash for uniqueness if the conversion is lossy."""
    label = _to_label(text)
    if label == text and len(label) <= _MAX_SUFFIX_LENGTH:
        return label
    from hashlib import sha256

    digest = sha256(text.encode()).hexdigest()[:8]
    return f"{label[: _MAX_SUFFIX_LENGTH - len(digest) - 1].strip('-')}-{digest}".strip("-")


def _to_label(text: str) -> str:
    return re.sub(r"[^a-z0-9]+", "-", text.lower()).strip("-")


class NodeNamingPolicy:
    """Create names for the nodes of a cluster.

    Register existing names with :meth:`use`, allocate names with :meth:`new`, and release them with
    :meth:`free`, in any order. Each name contains a numeric index that is unique within its kind.
    New names get the lowest free index:

    >>> names = NodeNamingPolicy()
    >>> names.use("compute", "compute001")
    >>> names.use("compute", "compute003")
    >>> names.new("compute")
    'compute002'
    >>> names.new("compute")
    'compute004'

    A released name is reused:

    >>> names.free("compute", "compute001")
    >>> names.new("compute")
    'compute001'

    The pattern can be changed, as long as the index stays the last number in the name:

    >>> NodeNamingPolicy(pattern="lab-{kind}-{index}").new("gpu")
    'lab-gpu-1'

    Args:
        pattern: a :meth:`str.format` pattern of ``kind``, ``index`` and any keyword given to :meth:`new`.
    """

    _NODE_NAME_RE = re.compile(r"(?P<kind>.*?)(?P<index>\d+)\D*", re.ASCII)

    def __init__(self, pattern: str = "{kind}{index:03d}") -> None:
        self.pattern = pattern
        self._used: dict[str, set[int]] = {}
        self._lowest: dict[str, int] = {}

    @staticmethod
    def format(pattern: str, **args: Any) -> str:
        """Return `pattern` with `args` filled in; the inverse of :meth:`parse`."""
        return pattern.format(**args)

    @staticmethod
    def parse(name: str) -> dict[str, Any]:
        """Return the parts of `name`: ``kind`` (str) and ``index`` (int).

        Raises:
            ValueError: there is no number in the name.
        """
        match = NodeNamingPolicy._NODE_NAME_RE.fullmatch(name)
        if not match:
            raise ValueError(f"node name '{name}' has no numeric index")
        return {"kind": match["kind"], "index": int(match["index"])}

    def use(self, kind: str, name: str) -> None:
        """Mark a node name as in use.

        Raises:
            ValueError: there is no number in the name.
        """
        self._used.setdefault(kind, set()).add(self.parse(name)["index"])

    def free(self, kind: str, name: str) -> None:
        """Release a node name for reuse.

        Raises:
            ValueError: there is no number in the name.
        """
        index = self.parse(name)["index"]
        self._used.setdefault(kind, set()).discard(index)
        self._lowest[kind] = min(index, self._lowest.get(kind, index))

    def new(self, kind: str, **extra: Any) -> str:
        """Return a name for a new node of `kind`, and mark it as in use.

        Args:
            kind: kind of node; available to the pattern as ``kind``.
            **extra: more values for the pattern.

        >>> names = NodeNamingPolicy(pattern="{site}-{kind}{index}")
        >>> names.new("gpu", site="east")
        'east-gpu1'
        >>> names.new("gpu", site="west")
        'west-gpu2'
        """
        used = self._used.setdefault(kind, set())
        index = max(1, self._lowest.get(kind, 1))
        while index in used:
            index += 1
        used.add(index)
        self._lowest[kind] = index + 1
        return self.format(self.pattern, kind=kind, index=index, **extra)


def format_bytes(count: float) -> str:
    for unit in ("B", "kB", "MB", "GB"):
        if round(count) < _KILO:
            return f"{count:.3g} {unit}"
        count /= _KILO
    return f"{count:,.2f} TB"
