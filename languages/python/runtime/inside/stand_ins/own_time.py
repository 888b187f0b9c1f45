"""The module time. All of its clocks are the node's one clock, and its time zone is UTC."""

import datetime
import time as _real

import refusals
import simulator


def _read(name: str) -> float:
    if (seconds := simulator.read_clock()) is not None:
        return seconds
    # A node's clock starts at an arbitrary time, so any time will do for one before its start.
    return 0.0 if simulator.is_loading else refusals.refuse(name, "clock")


def _to_date(name: str, seconds: float | None) -> datetime.datetime:
    epoch = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)
    return epoch + datetime.timedelta(seconds=_read(name) if seconds is None else seconds)


def time() -> float:
    return _read("time.time")


def monotonic() -> float:
    return _read("time.monotonic")


def perf_counter() -> float:
    return _read("time.perf_counter")


def time_ns() -> int:
    return round(_read("time.time_ns") * 1e9)


def monotonic_ns() -> int:
    return round(_read("time.monotonic_ns") * 1e9)


def perf_counter_ns() -> int:
    return round(_read("time.perf_counter_ns") * 1e9)


def gmtime(seconds: float | None = None) -> _real.struct_time:
    return _to_date("time.gmtime", seconds).utctimetuple()


def localtime(seconds: float | None = None) -> _real.struct_time:
    return _to_date("time.localtime", seconds).utctimetuple()


def ctime(seconds: float | None = None) -> str:
    return _to_date("time.ctime", seconds).ctime()


def strftime(pattern: str, parts: _real.struct_time | None = None) -> str:
    return _real.strftime(pattern, parts or _to_date("time.strftime", None).utctimetuple())
