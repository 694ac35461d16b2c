"""The configuration validation error. Import it lazily, because voluptuous is slow to load."""

from __future__ import annotations

from collections.abc import Sequence

from voluptuous import Invalid, MultipleInvalid

from elasticluster.config.problems import Problem
from elasticluster.exceptions import ConfigurationError


class InvalidConfigurationError(ConfigurationError, MultipleInvalid):
    """One or more problems in the configuration.

    For compatibility with voluptuous, `errors` lists each problem with the path ``[section, key]``.
    """

    def __init__(self, problems: Sequence[Problem], *, hint: str = "") -> None:
        super().__init__("\n".join(map(str, problems)), hint=hint)
        self.problems = tuple(problems)
        self.errors = [Invalid(p.message, [part for part in (p.section, p.key) if part]) for p in problems]
