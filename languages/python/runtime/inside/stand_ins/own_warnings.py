"""The module warnings. Every warning is printed: all nodes would share filters."""

import contextlib
import typing

import simulator


def warn(message: object, category: type | None = None, *_: object, **_rest: object) -> None:
    kind = type(message) if isinstance(message, Warning) else category or UserWarning
    simulator.write(f"{kind.__name__}: {message}")


def filterwarnings(*_: object, **_rest: object) -> None:
    pass


simplefilter = resetwarnings = filterwarnings


def catch_warnings(**_: object) -> contextlib.nullcontext[None]:
    return contextlib.nullcontext()


def deprecated(_message: str, **_: object) -> typing.Callable[[object], object]:
    return lambda decorated: decorated
