"""The parts of the package import each other in one direction, and never lazily."""

import ast
from graphlib import TopologicalSorter
from importlib.util import resolve_name
from pathlib import Path
from typing import TYPE_CHECKING, Any

import eventbroker

if TYPE_CHECKING:
    from collections.abc import Iterator

PACKAGE = Path(eventbroker.__file__).parent

# A subpackage or module may import itself and the parts in earlier rows.
LAYERS = [
    ["_accel", "__pyinstaller"],
    ["_native"],
    ["_values", "__main__"],
    ["_calls"],
    ["_service", "_pubsub", "_message_broker", "assign"],
    ["_event"],
    ["_exit"],
    ["_classes"],
    ["__init__"],
    ["dramatiq"],
]
LEVELS = {part: level for level, parts in enumerate(LAYERS) for part in parts}


def imported_names(file: Path) -> Iterator[str]:
    """Yield the full name of everything that the file imports, wherever the statement is."""
    package = ".".join(file.parent.relative_to(PACKAGE.parent).parts)
    for node in ast.walk(ast.parse(file.read_bytes())):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            module = resolve_name("." * node.level + (node.module or ""), package)
            yield from (f"{module}.{alias.name}" for alias in node.names)


def test_imports_run_one_way() -> None:
    wrong = []
    for file in PACKAGE.rglob("*.py"):
        importer = file.relative_to(PACKAGE).parts[0].removesuffix(".py")
        assert importer in LEVELS, f"add {importer} to LAYERS"
        for name in imported_names(file):
            root, part, *_ = f"{name}.".split(".")
            level = LEVELS.get(part, LEVELS["__init__"])  # other names are those of the package
            if root == "eventbroker" and part != importer and level >= LEVELS[importer]:
                wrong.append(f"{file.relative_to(PACKAGE)} imports {name}")
    assert wrong == []


def test_no_files_import_each_other_in_a_circle() -> None:
    files = {
        ".".join(file.relative_to(PACKAGE.parent).with_suffix("").parts): file
        for file in PACKAGE.rglob("*.py")
    }
    modules = {name.removesuffix(".__init__"): file for name, file in files.items()}
    graph: TopologicalSorter[str] = TopologicalSorter()
    for module, file in modules.items():
        for name in imported_names(file):
            is_module = name in modules or name == "eventbroker._accel"
            graph.add(module, name if is_module else name.rpartition(".")[0])
    graph.prepare()  # its CycleError lists the circle


def test_lazy_imports_change_nothing(run_python: Any) -> None:
    program = """if True:
        import sys, threading, eventbroker
        from eventbroker.dramatiq import Broker
        Broker("memory:")
        print(eventbroker.FullError, eventbroker.EventBroker)
        print(sorted(name for name in sys.modules if name.startswith("eventbroker")))
        sys.modules["eventbroker._exit"]._GRACE = 60
        from eventbroker._calls.worker import exiting

        def handle(record):
            has_begun.set()
            exiting.wait()
            print("handled")

        has_begun = threading.Event()
        broker = eventbroker.EventBroker.at("memory:")
        broker.create("t", groups=["g"])
        broker.send("t", "a")
        service = broker.serve("t", "g", handle)
        has_begun.wait()
    """
    lazy = run_python(program, PYTHON_LAZY_IMPORTS="all")
    usual = run_python(program)
    assert (lazy.stdout, lazy.stderr) == (usual.stdout, usual.stderr)
    assert lazy.stdout.endswith("handled\n")
