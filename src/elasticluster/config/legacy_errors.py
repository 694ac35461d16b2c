"""A configuration error that version 1.x programs can catch as a voluptuous error.

This module is slow to import.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from voluptuous import Invalid, MultipleInvalid

from elasticluster.exceptions import ConfigurationError


class InvalidConfigurationError(ConfigurationError, MultipleInvalid):
    """One or more problems in the configuration.

    For compatibility with voluptuous, `errors` lists each problem with the path ``[section, key]``.
    """

    def __init__(self, problems: Sequence[Any], *, hint: str = "") -> None:
        super().__init__("\n".join(map(str, problems)), hint=hint)
        self.problems = tuple(problems)
        self.errors = [Invalid(p.message, [part for part in (p.section, p.key) if part]) for p in problems]
