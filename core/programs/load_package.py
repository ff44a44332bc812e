"""Does what "python -m howdah" does, with the modules in the first argument. Nothing is written to the host, whose disks may be full."""

import importlib.abc
import importlib.machinery
import re
import runpy
import sys
import traceback
from typing import Any, Optional

PARTS = re.split(r"(?m)^#### (\S+)\.py\n", sys.argv.pop(1))
SOURCES = {path.replace("/", "."): text for path, text in zip(PARTS[1::2], PARTS[2::2])}


class Importer(importlib.abc.MetaPathFinder, importlib.abc.SourceLoader):
    def find_spec(self, name: str, path: Any, target: Any = None) -> Optional[importlib.machinery.ModuleSpec]:
        is_ours = name.partition(".")[0] == "howdah"
        return importlib.machinery.ModuleSpec(name, self, is_package=name not in SOURCES) if is_ours else None

    def get_filename(self, name: str) -> str:
        return name.replace(".", "/") + ".py"

    def get_data(self, path: Any) -> bytes:
        return SOURCES.get(path[:-3].replace("/", "."), "").encode()


sys.meta_path.insert(0, Importer())
sys.excepthook = traceback.print_exception  # the built-in one shows source lines only from files
runpy.run_module("howdah", run_name="__main__")
