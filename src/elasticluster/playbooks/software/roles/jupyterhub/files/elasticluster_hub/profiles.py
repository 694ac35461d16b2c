"""Parse and describe a profile's Slurm options. ElastiCluster uses this module too, to validate them."""

from __future__ import annotations

import math
import re
from typing import NamedTuple

FRONTEND = "frontend"  # the menu's first entry

_SHORT = {"-t": "--time", "-c": "--cpus-per-task", "-p": "--partition", "-C": "--constraint", "-G": "--gpus"}
_COUNT, _NAME = r"[1-9][0-9]{0,5}", r"[\w.-]+"
_SIZE = (r"[1-9][0-9]{0,8}[MGT]?", "a size such as 500M or 8G")
_GPUS = rf"([A-Za-z0-9][\w.-]*:)?{_COUNT}"
# Other options could start several servers, or keep the hub from finding the job.
_FORMATS = {
    "--time": (r"(?=.*[1-9])([0-9]{1,3}-)?[0-9]{1,6}(:[0-9]{1,2}){0,2}", "a time limit such as 2:00:00"),
    "--cpus-per-task": (_COUNT, "a positive integer"),
    "--mem": _SIZE,
    "--mem-per-cpu": _SIZE,
    "--gres": (f"gpu:{_GPUS}", "gpu:COUNT or gpu:TYPE:COUNT"),
    "--gpus": (_GPUS, "COUNT or TYPE:COUNT"),
    "--partition": (_NAME, "one partition"),
    "--constraint": (rf"{_NAME}((&{_NAME})*|(\|{_NAME})*)", "features that are joined by either & or |"),
    "--account": (_NAME, "a name"),
    "--qos": (_NAME, "a name"),
    "--exclusive": ("", "no value"),
}


class Profile(NamedTuple):
    """What a job requests. `options` has the value of each option, by its long name."""

    options: dict[str, str]
    minutes: int
    cpus: int
    memory_mb: int
    gpus: int
    gpu_type: str

    @property
    def arguments(self) -> list[str]:
        return [f"{name}={value}" if value else name for name, value in self.options.items()]

    def describe(self) -> str:
        parts = ["a whole worker" if "--exclusive" in self.options else _format_count(self.cpus, "CPU")]
        if self.memory_mb:
            parts.append(f"{self.memory_mb / 1024:.3g} GB of memory")
        if self.gpus:
            parts.append(_format_count(self.gpus, f"{self.gpu_type} GPU".strip()))
        hours, minutes = divmod(self.minutes, 60)
        time = [_format_count(count, unit) for count, unit in ((hours, "hour"), (minutes, "minute")) if count]
        return f"{', '.join(parts)}, for up to {' '.join(time)}"


def parse_profile(text: str) -> Profile:
    """Raise ValueError if the options are invalid or not supported."""
    options = _split_options(text)
    if "--time" not in options:
        raise ValueError("expected a time limit, such as --time=2:00:00")
    for rivals in ({"--mem", "--mem-per-cpu"}, {"--gres", "--gpus"}):
        if rivals <= options.keys():
            raise ValueError(f"expected either {' or '.join(sorted(rivals))}, not both")
    cpus = int(options.get("--cpus-per-task", 1))
    memory = _parse_size(options.get("--mem", "0")) + cpus * _parse_size(options.get("--mem-per-cpu", "0"))
    gpu_type, _, gpus = (
        options.get("--gres", "").partition(":")[2] or options.get("--gpus", "0")
    ).rpartition(":")
    return Profile(options, parse_minutes(options["--time"]), cpus, memory, int(gpus), gpu_type)


def parse_minutes(text: str) -> int:
    """Convert one of Slurm's time formats, such as ``90``, ``1:30:00`` or ``2-12``."""
    days, _, clock = text.rpartition("-")
    fields = [int(field) for field in clock.split(":")]
    units = (3600, 60, 1) if days or fields[2:] else (60, 1)
    return 1440 * int(days or 0) + math.ceil(sum(units[i] * field for i, field in enumerate(fields)) / 60)


def _split_options(text: str) -> dict[str, str]:
    options: dict[str, str] = {}
    for option in re.split(r"\s+(?=-)", text.strip()) if text.strip() else ():
        name, value = re.findall(r"(?s)^(-\w|[^\s=]*)[\s=]*(.*)", option)[0]
        name = _SHORT.get(name, name)
        if name not in _FORMATS:
            raise ValueError(f"'{name}' is not supported; expected one of {', '.join(_FORMATS)}")
        if name in options:
            raise ValueError(f"{name} is given twice; remove one")
        pattern, expected = _FORMATS[name]
        if not re.fullmatch(pattern, value, re.ASCII):
            raise ValueError(f"{name}: expected {expected}")
        options[name] = value
    return options


def _parse_size(text: str) -> int:
    return int(text.rstrip("MGT")) << {"G": 10, "T": 20}.get(text[-1], 0)


def _format_count(count: int, noun: str) -> str:
    return f"{count} {noun}{'' if count == 1 else 's'}"
