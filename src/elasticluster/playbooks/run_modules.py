# ruff: noqa: INP001, T201 - standalone script
"""Run JSONARGS modules in one interpreter, until one fails. Runs on a node, for ``elasticluster_steps``.

Reads a JSON list of the modules' sources and arguments. Prints each result on a line.
"""

from __future__ import annotations

import json
import sys
from typing import Any


def main() -> None:
    for source, params in json.load(sys.stdin):
        namespace: dict[str, Any] = {"__name__": "module"}
        exec(source, namespace)  # noqa: S102 - the bundled modules
        result = namespace["run_module"](params)
        print(json.dumps(result), flush=True)
        if result.get("failed"):
            sys.exit(1)


if __name__ == "__main__":
    main()
