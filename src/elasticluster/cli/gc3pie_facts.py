"""Build a GC3Pie configuration from scheduler output."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass

from elasticluster.model import SshTarget

FACTS_SCRIPT = """\
echo "machine $(uname -m)"
if command -v sinfo >/dev/null 2>&1; then
    sinfo --noheader --Node --format='slurm %N %c %m %l'
elif command -v qhost >/dev/null 2>&1; then
    qhost | tail -n +4 | sed 's/^/sge /'
    qconf -spl 2>/dev/null | sed 's/^/pe /'
fi
"""
"""Shell script to run on the frontend; :func:`read_facts` parses its output."""

_UNLIMITED_HOURS = 672  # four weeks; GC3Pie requires a finite limit
_TIME_RE = re.compile(r"(?:(?:(\d+)-)?(\d+):)?(\d+):(\d+)")
_UNITS = {"K": 1 / 1024, "M": 1, "G": 1024, "T": 1024 * 1024}  # MiB


@dataclass(frozen=True, slots=True, kw_only=True)
class Worker:
    """A compute node's core count, memory (MiB) and job time limit (hours)."""

    cores: int
    memory: int
    hours: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Facts:
    """Cluster properties reported by the frontend.

    Attributes:
        scheduler: ``slurm``, ``sge``, or empty if neither was found.
        architecture: the frontend's CPU architecture, e.g. ``x86_64``.
        workers: compute nodes by name.
        parallel_environment: the first Grid Engine parallel environment, if any.
    """

    scheduler: str
    architecture: str
    workers: Mapping[str, Worker]
    parallel_environment: str = ""


def read_facts(output: str) -> Facts:
    """Parse the output of :data:`FACTS_SCRIPT`, ignoring unrecognized lines."""
    rows = [line.split() for line in output.splitlines() if line.strip()]
    workers: dict[str, Worker] = {}
    for scheduler, name, *columns in (row for row in rows if len(row) > 1):
        worker = _WORKER_PARSERS[scheduler](columns) if scheduler in _WORKER_PARSERS else None
        if worker and (name not in workers or worker.hours > workers[name].hours):  # one row per partition
            workers[name] = worker
    first = {row[0]: row[1] if len(row) > 1 else "" for row in reversed(rows)}
    return Facts(
        scheduler=next((name for name in _WORKER_PARSERS if name in first), ""),
        architecture=first.get("machine", ""),
        workers=workers,
        parallel_environment=first.get("pe", ""),
    )


def build_sections(name: str, facts: Facts, frontend: SshTarget) -> dict[str, dict[str, str]]:
    """Return GC3Pie configuration sections by name. The cluster must have at least one worker."""
    workers = facts.workers.values()
    label = _make_resource_name(name)
    auth = {"type": "ssh", "username": frontend.user, "port": str(frontend.port)}
    resource = {
        "enabled": "yes",
        "type": facts.scheduler,
        "auth": label,
        "transport": "ssh",
        "frontend": frontend.host,
        "architecture": facts.architecture,
        "max_cores": str(sum(worker.cores for worker in workers)),
        "max_cores_per_job": str(max(worker.cores for worker in workers)),
        "max_memory_per_core": f"{max(worker.memory // worker.cores for worker in workers)}MiB",
        "max_walltime": f"{max(worker.hours for worker in workers)} hours",
    }
    if frontend.key_path:
        auth["keyfile"] = frontend.key_path
    if facts.parallel_environment:
        resource["default_pe"] = facts.parallel_environment
    return {f"auth/{label}": auth, f"resource/{label}": resource}


def _make_resource_name(name: str) -> str:
    """Derive a unique GC3Pie resource name, which may contain only letters, digits and ``_``."""
    import hashlib

    sanitized = re.sub(r"[^A-Za-z0-9_]", "_", name)
    suffix = "" if sanitized == name else "_" + hashlib.sha256(name.encode()).hexdigest()[:4]
    return f"elasticluster_{sanitized}{suffix}"


def format_ini(config: Mapping[str, Mapping[str, str]]) -> str:
    lines = []
    for section, values in config.items():
        lines.append(f"[{section}]")
        lines += [f"{key} = {value.replace('%', '%%')}" for key, value in values.items()]
        lines.append("")
    return "\n".join(lines)


def _parse_slurm_worker(columns: list[str]) -> Worker | None:
    """Parse ``CPUS MEMORY TIMELIMIT``; memory is in MB."""
    match columns:
        case [cores, memory, limit] if cores.isdecimal() and memory.rstrip("+").isdecimal() and int(cores):
            return Worker(cores=int(cores), memory=int(memory.rstrip("+")), hours=_parse_hours(limit))
    return None


def _parse_hours(limit: str) -> int:
    """Convert a Slurm time limit (``DAYS-HH:MM:SS`` or ``infinite``) to whole hours, at least 1."""
    match = _TIME_RE.fullmatch(limit)
    if not match:
        return _UNLIMITED_HOURS
    days, hours, minutes, _ = (int(part or 0) for part in match.groups())
    return max(1, 24 * days + hours + minutes // 60)


def _parse_sge_worker(columns: list[str]) -> Worker | None:
    """Parse the columns of ``qhost`` after the name: ``ARCH NCPU … MEMTOT MEMUSE SWAPTO SWAPUS``."""
    memory = _parse_mib(columns[-4]) if len(columns) > 5 else 0  # noqa: PLR2004 - ARCH, NCPU, 4 memory columns
    if memory and columns[1].isdecimal() and int(columns[1]):
        return Worker(cores=int(columns[1]), memory=memory, hours=_UNLIMITED_HOURS)
    return None


def _parse_mib(text: str) -> int:
    """Convert a size such as ``3.9G`` to MiB; return 0 if it is invalid."""
    match = re.fullmatch(r"(\d+(?:\.\d+)?)([KMGT])", text)
    return int(float(match[1]) * _UNITS[match[2]]) if match else 0


_WORKER_PARSERS = {"slurm": _parse_slurm_worker, "sge": _parse_sge_worker}
