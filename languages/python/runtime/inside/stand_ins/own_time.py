"""The module time. All of its clocks are the node's one clock, and its time zone is UTC."""

import datetime
import time as _real

import simulator


def _read() -> float:
    if (seconds := simulator.read_clock()) is not None:
        return seconds
    # A node's clock starts at an arbitrary time, so any time will do for one before its start.
    if not simulator.is_loading and all(kind != "clock" for _, kind in simulator.noticed):
        simulator.notice("clock")
    return 0.0


def _to_date(seconds: float | None) -> datetime.datetime:
    epoch = datetime.datetime(1970, 1, 1, tzinfo=datetime.UTC)
    return epoch + datetime.timedelta(seconds=_read() if seconds is None else seconds)


def time() -> float:
    return _read()


def time_ns() -> int:
    return round(_read() * 1e9)


monotonic = perf_counter = process_time = time
monotonic_ns = perf_counter_ns = process_time_ns = time_ns


def gmtime(seconds: float | None = None) -> _real.struct_time:
    return _to_date(seconds).utctimetuple()


def localtime(seconds: float | None = None) -> _real.struct_time:
    return _to_date(seconds).utctimetuple()


def ctime(seconds: float | None = None) -> str:
    return _to_date(seconds).ctime()


def strftime(pattern: str, parts: _real.struct_time | None = None) -> str:
    return _real.strftime(pattern, parts or _to_date(None).utctimetuple())
