"""The parts of the module sys that differ from the interpreter's own."""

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


argv = ("program.py",)
# Programs use it as infinity. In WebAssembly, it would be less than a time in milliseconds.
maxsize = 2**63 - 1
path = _SearchPath()
stdout = stderr = simulator.STREAM


def setrecursionlimit(_limit: int) -> None:
    """Does nothing, since the sandbox sets the limit."""
