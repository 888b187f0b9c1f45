"""Keeps the modules that most programs do not import, compiled and compressed.

Each instance gets a copy of the image's memory. A module takes a small part of the room this way,
and only a program that imports it pays for running it.
"""

import importlib.machinery
import marshal
import sys
import types
import zipimport
import zlib
from typing import Any

# The files of the standard library that the working modules need, apart from those that the runtime
# itself imports.
FILES = """
    base64 csv datetime difflib fnmatch fractions glob graphlib hashlib hmac pathlib/__init__
    pathlib/_os pprint statistics textwrap uuid
"""

codes: dict[str, bytes] = {}
packages: set[str] = set()


def add(name: str, source: str | bytes) -> None:
    codes[name] = zlib.compress(marshal.dumps(compile(source, f"<{name}>", "exec")), 9)


def fill(sources: dict[str, str]) -> None:
    """Adds the files of the library, and the sources in `stand_ins/` and `probe/` by their names."""
    for name, source in sources.items():
        add(name, source)
    zipped = zipimport.zipimporter(next(path for path in sys.path if path.endswith(".zip")))
    for file in FILES.split():
        name = file.removesuffix("/__init__").replace("/", ".")
        add(name, zipped.get_data(f"{file}.py"))
        if file.endswith("/__init__"):
            packages.add(name)


class Importer:
    def find_spec(self, name: str, *_rest: object) -> importlib.machinery.ModuleSpec | None:
        if name not in codes:
            return None
        return importlib.machinery.ModuleSpec(name, importer, is_package=name in packages)

    def create_module(self, _spec: object) -> None:
        return None

    def exec_module(self, module: types.ModuleType) -> None:
        exec(marshal.loads(zlib.decompress(codes[module.__name__])), vars(module))  # noqa: S102


importer: Any = Importer()
sys.meta_path.insert(0, importer)
