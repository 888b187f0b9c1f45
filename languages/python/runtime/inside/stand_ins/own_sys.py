"""The parts of the module sys that differ from the interpreter's own."""

import sys
import types

import simulator


class _SearchPath(tuple[str, ...]):
    """Ignores additions: programs add their own folder to find api.py, which needs no search."""

    __slots__ = ()

    def append(self, _folder: object) -> None:
        pass

    def extend(self, _folders: object) -> None:
        pass

    def insert(self, _index: int, _folder: object) -> None:
        pass


class _ProgramView:
    """The program's module, read-only: all nodes would share a variable that is added to it."""

    __slots__ = ()

    def __getattr__(self, name: str) -> object:
        return getattr(sys.modules["program"], name)


argv = ("program.py",)
# Programs use it as infinity. In WebAssembly, it would be less than a time in milliseconds.
maxsize = 2**63 - 1
modules = types.MappingProxyType({"program": _ProgramView()})
path = _SearchPath()
stdout = stderr = simulator.STREAM


def setrecursionlimit(_limit: int) -> None:
    """Does nothing, since the sandbox sets the limit."""
