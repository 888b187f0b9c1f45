"""The module traceback. It lists only the program's frames, without their source."""

import sys
import types
import typing

import simulator


def _describe(frame: types.FrameType, line: int) -> list[str]:
    code = frame.f_code
    is_own = code.co_filename == "program.py"
    return [f'  File "program.py", line {line}, in {code.co_name}\n'] if is_own else []


def format_tb(trace: types.TracebackType | None, limit: object = None) -> list[str]:
    lines = []
    while trace:
        lines += _describe(trace.tb_frame, trace.tb_lineno)
        trace = trace.tb_next
    return lines


def format_stack(f: types.FrameType | None = None, limit: object = None) -> list[str]:
    lines, frame = [], f or sys._getframe()
    while frame:
        lines += _describe(frame, frame.f_lineno)
        frame = frame.f_back
    return lines[::-1]


def format_exception_only(error: object, value: object = None, **_: object) -> list[str]:
    error = error if value is None else value
    return [f"{type(error).__name__}: {error}".removesuffix(": ") + "\n"]


def format_exception(error: object, value: object = None, *_: object, **_rest: object) -> list[str]:
    error = error if value is None else value
    frames = format_tb(getattr(error, "__traceback__", None))
    heading = ["Traceback (most recent call last):\n"] if frames else []
    return [*heading, *frames, *format_exception_only(error)]


def format_exc(limit: object = None, chain: bool = True) -> str:
    return "".join(format_exception(sys.exception()))


def print_exception(*error: object, file: typing.Any = None, **_: object) -> None:
    (file or simulator.STREAM).write("".join(format_exception(*error)))


def print_exc(limit: object = None, file: typing.Any = None, chain: bool = True) -> None:
    print_exception(sys.exception(), file=file)


def print_tb(trace: typing.Any, limit: object = None, file: typing.Any = None) -> None:
    (file or simulator.STREAM).write("".join(format_tb(trace)))


def print_stack(f: typing.Any = None, limit: object = None, file: typing.Any = None) -> None:
    (file or simulator.STREAM).write("".join(format_stack(f)))
