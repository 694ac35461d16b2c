"""The import graph, including imports inside functions and under TYPE_CHECKING."""

import ast
from dataclasses import is_dataclass
from enum import EnumType
from graphlib import TopologicalSorter
from importlib import import_module
from pathlib import Path

import grimp

CLI = Path(__file__).parents[2] / "src/elasticluster/cli"


def test_package_has_no_import_cycle():
    graph = grimp.build_graph("elasticluster", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    order = list(TopologicalSorter(imports).static_order())  # raises CycleError, which lists the cycle
    assert order.index("elasticluster.model") < order.index("elasticluster.cluster")


def is_value_type(item):
    return isinstance(item, EnumType) or is_dataclass(item)


def test_cli_imports_only_value_types_from_the_engine_package():
    """import-linter limits the modules; this limits the names."""
    others = {
        f"{path.stem}: {alias.name}"
        for path in CLI.glob("*.py")
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8")))
        if isinstance(node, ast.ImportFrom) and node.module.startswith("elasticluster.engine")
        if node.module != "elasticluster.engine.events"
        for alias in node.names
        if not is_value_type(getattr(import_module(node.module), alias.name, None))
    }
    assert others == set()
