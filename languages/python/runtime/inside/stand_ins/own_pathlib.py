"""The module pathlib. Paths can be built, but nothing can be read or written."""

import pathlib
import typing

import own_os_path
import refusals

PurePath = pathlib.PurePath
PurePosixPath = pathlib.PurePosixPath


class Path(PurePosixPath):
    __slots__ = ()

    def resolve(self, strict: bool = False) -> Path:
        return Path(own_os_path.abspath(str(self)))

    absolute = resolve

    def __getattr__(self, name: str) -> typing.Any:
        if name.startswith("_") or not hasattr(pathlib.Path, name):
            raise AttributeError(f"'Path' object has no attribute {name!r}")
        return refusals.Unavailable(f"pathlib.Path.{name}")
