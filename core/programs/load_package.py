"""MAIN SOURCES... [ARGUMENT...]: does what "python -m MAIN" does, with the modules of the package howdah in SOURCES.

Nothing is written to the host, whose disks may be full. This runs for every WAL file, so it imports little.
"""

import re
import sys
from importlib.machinery import ModuleSpec
from typing import Any, Optional

MAIN = sys.argv.pop(1)
TEXT = sys.argv.pop(1)
while sys.argv[1:] and sys.argv[1].startswith("#### "):
    TEXT += sys.argv.pop(1)
PARTS = re.split(r"(?m)^#### (\S+)\.py\n", TEXT)
SOURCES = {path.replace("/", "."): text for path, text in zip(PARTS[1::2], PARTS[2::2])}


def execute(name: str, namespace: Any) -> None:
    exec(compile(SOURCES.get(name, ""), name.replace(".", "/") + ".py", "exec"), namespace)


class Importer:
    def find_spec(self: Any, name: str, path: Any, target: Any = None) -> Optional[ModuleSpec]:
        return ModuleSpec(name, self, is_package=name not in SOURCES) if name.partition(".")[0] == "howdah" else None

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: Any) -> None:
        execute(module.__name__, vars(module))

    def get_source(self, name: str) -> Optional[str]:
        return SOURCES.get(MAIN if name == "__main__" else name)


def print_exception(*details: Any) -> None:
    """The built-in hook shows source lines only from files."""
    import traceback

    traceback.print_exception(*details)


IMPORTER = Importer()
sys.meta_path.insert(0, IMPORTER)
sys.excepthook = print_exception
execute(MAIN, {"__name__": "__main__", "__loader__": IMPORTER})
