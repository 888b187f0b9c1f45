"""The module logging. Records go where `print` goes, and each node has its own configuration.

A logger is only a name, so that a node can be copied with it. Its settings are in `_node`.
"""

import collections.abc
import string
import sys
import typing

import own_time
import own_traceback
import simulator

NOTSET, DEBUG, INFO, WARNING, ERROR, CRITICAL = range(0, 60, 10)
WARN, FATAL = WARNING, CRITICAL
BASIC_FORMAT = "%(levelname)s:%(name)s:%(message)s"

type _Any = typing.Any


class _Configuration:
    def __init__(self) -> None:
        # By a logger's name: the settings that differ from `_DEFAULTS`.
        self.loggers: dict[str, dict[str, _Any]] = {"root": {"level": WARNING}}
        self.level_names: dict[int, str] = {}
        self.disabled_level = NOTSET
        self.logger_class: type[Logger] | None = None
        # True once the program has a handler or stream of its own. These must get their records
        # whether or not anybody listens to the output, or a replay would differ from its run.
        self.is_observed = False


_DEFAULTS = {"level": NOTSET, "propagate": True, "disabled": False}
_LEVELS = {"NOTSET": 0, "DEBUG": 10, "INFO": 20, "WARNING": 30, "ERROR": 40, "CRITICAL": 50}
_node = _Configuration()
simulator.variables.append((sys.modules[__name__], "_node"))


def getLevelNamesMapping() -> dict[str, int]:
    added = {name: level for level, name in _node.level_names.items()}
    return {"WARN": WARN, "FATAL": FATAL} | _LEVELS | added


def getLevelName(level: int | str) -> _Any:
    levels = getLevelNamesMapping()
    names: dict[object, object] = {number: name for name, number in levels.items()}
    return (names | levels).get(level, f"Level {level}")


def addLevelName(level: int, levelName: str) -> None:
    _node.level_names[level] = levelName


def _to_level(level: int | str) -> int:
    number = level if isinstance(level, int) else getLevelNamesMapping().get(level)
    if number is None:
        raise ValueError(f"Unknown level: {level!r}")
    return number


def _affects_only_output(variable: object) -> bool:
    return type(variable) is _Configuration and not variable.is_observed


def _observe_if_own(part: object, *standard: type) -> None:
    if part is not None and type(part) not in standard:
        _node.is_observed = True


class LogRecord:
    pathname = filename = "program.py"
    module = "program"
    process = thread = 1
    processName, threadName = "MainProcess", "MainThread"
    exc_text = stack_info = taskName = None

    def __init__(self, name: str, level: int, msg: object, args: _Any, exc_info: _Any) -> None:
        frame = simulator.find_program_frame()
        is_mapping = len(args) == 1 and isinstance(args[0], collections.abc.Mapping) and args[0]
        self.name, self.levelno, self.levelname = name, level, getLevelName(level)
        self.msg, self.args, self.exc_info = msg, args[0] if is_mapping else args, exc_info
        self.lineno, self.funcName = (frame.f_lineno, frame.f_code.co_name) if frame else (0, "")

    # Read only on demand, since a search takes longer for a node that reads its clock.
    created = property(lambda _: simulator.read_clock() or 0.0)
    relativeCreated = property(lambda self: self.created * 1_000)
    msecs = property(lambda self: self.relativeCreated % 1_000)

    def getMessage(self) -> str:
        return str(self.msg) % self.args if self.args else str(self.msg)


class _Fields(dict[str, object]):
    """The attributes of a record, for a format."""

    def __init__(self, record: LogRecord, defaults: dict[str, object]) -> None:
        super().__init__(defaults | vars(record))
        self._record = record

    def __missing__(self, name: str) -> object:
        return getattr(self._record, name)


class Formatter:
    def __init__(
        self, fmt: str | None = None, datefmt: str | None = None, style: str = "%", **rest: _Any
    ) -> None:
        self._fmt, self._style = (fmt, style) if fmt else ("%(message)s", "%")
        self._defaults = rest.get("defaults") or {}
        self.datefmt = datefmt

    def formatTime(self, record: LogRecord, datefmt: str | None = None) -> str:
        text = own_time.strftime(datefmt or "%Y-%m-%d %H:%M:%S", own_time.gmtime(record.created))
        return text if datefmt else f"{text},{int(record.msecs):03}"

    def formatException(self, ei: _Any) -> str:
        return "".join(own_traceback.format_exception(*ei)).removesuffix("\n")

    def formatMessage(self, record: LogRecord) -> str:
        fields = _Fields(record, self._defaults)
        if self._style == "$":
            return string.Template(self._fmt).substitute(fields)
        return self._fmt.format_map(fields) if self._style == "{" else self._fmt % fields

    def format(self, record: _Any) -> str:
        record.message = record.getMessage()
        if "asctime" in self._fmt:
            record.asctime = self.formatTime(record, self.datefmt)
        text = self.formatMessage(record)
        return f"{text}\n{self.formatException(record.exc_info)}" if record.exc_info else text


class Filter:
    def __init__(self, name: str = "") -> None:
        self.name = name

    def filter(self, record: LogRecord) -> bool:
        return not self.name or f"{record.name}.".startswith(f"{self.name}.")


class Filterer:
    filters: _Any

    def addFilter(self, filter: object) -> None:
        if filter not in self.filters:
            self.filters.append(filter)

    def removeFilter(self, filter: object) -> None:
        if filter in self.filters:
            self.filters.remove(filter)

    def filter(self, record: LogRecord) -> bool:
        return all(getattr(each, "filter", each)(record) for each in self.filters)


class Handler(Filterer):
    name = None

    def __init__(self, level: int | str = NOTSET) -> None:
        _observe_if_own(self, StreamHandler, FileHandler, NullHandler)
        self.level, self.filters = _to_level(level), []
        self.formatter: Formatter | None = None

    def setLevel(self, level: int | str) -> None:
        self.level = _to_level(level)

    def setFormatter(self, fmt: Formatter | None) -> None:
        self.formatter = fmt

    def set_name(self, name: str) -> None:
        self.name = name

    def format(self, record: LogRecord) -> str:
        return (self.formatter or Formatter()).format(record)

    def handle(self, record: LogRecord) -> None:
        if self.filter(record):
            self.emit(record)

    def emit(self, record: LogRecord) -> None:
        raise NotImplementedError("emit must be implemented by Handler subclasses")

    def handleError(self, record: LogRecord) -> None:
        simulator.write(f"Line {record.lineno} cannot be logged: {sys.exception()!r}")

    def flush(self) -> None:
        pass

    close = flush


class NullHandler(Handler):
    def emit(self, record: LogRecord) -> None:
        pass


class StreamHandler(Handler):
    terminator = "\n"

    def __init__(self, stream: _Any = None) -> None:
        super().__init__()
        _observe_if_own(stream, simulator.Stream)
        self.stream = simulator.STREAM if stream is None else stream

    def emit(self, record: LogRecord) -> None:
        try:
            self.stream.write(self.format(record) + self.terminator)
        except Exception:  # noqa: BLE001 - as in the standard module, a bad format stops nothing
            self.handleError(record)


class FileHandler(StreamHandler):
    def __init__(self, *_: object, **_rest: object) -> None:
        super().__init__()


def _setting(key: str) -> _Any:
    def read(logger: Logger) -> object:
        return _node.loggers.get(logger.name, _DEFAULTS).get(key, _DEFAULTS[key])

    def write(logger: Logger, value: object) -> None:
        _node.loggers.setdefault(logger.name, {})[key] = value

    return property(read, write)


def _list_setting(key: str) -> _Any:
    def read(logger: Logger) -> object:
        return _node.loggers.setdefault(logger.name, {}).setdefault(key, [])

    return property(read, _setting(key).fset)


class _Levels:
    """The methods that log at one level. They return at once if nobody could see the record."""

    log: _Any

    def debug(self, msg: object, *args: object, **options: object) -> None:
        if simulator.is_printing or _node.is_observed:
            self.log(DEBUG, msg, *args, **options)

    def info(self, msg: object, *args: object, **options: object) -> None:
        if simulator.is_printing or _node.is_observed:
            self.log(INFO, msg, *args, **options)

    def warning(self, msg: object, *args: object, **options: object) -> None:
        self.log(WARNING, msg, *args, **options)

    def error(self, msg: object, *args: object, **options: object) -> None:
        self.log(ERROR, msg, *args, **options)

    def exception(self, msg: object, *args: object, **options: object) -> None:
        self.log(ERROR, msg, *args, **{"exc_info": True} | options)

    def critical(self, msg: object, *args: object, **options: object) -> None:
        self.log(CRITICAL, msg, *args, **options)

    warn, fatal = warning, critical


class Logger(_Levels, Filterer):
    level, propagate, disabled = map(_setting, _DEFAULTS)
    handlers, filters = map(_list_setting, ("handlers", "filters"))

    def __init__(self, name: str, level: int | str = NOTSET) -> None:
        self.name = name
        if level:
            self.setLevel(level)

    @property
    def parent(self) -> Logger | None:
        return None if self.name == "root" else Logger(self.name.rpartition(".")[0] or "root")

    def getChild(self, suffix: str) -> Logger:
        return getLogger(suffix if self.name == "root" else f"{self.name}.{suffix}")

    def setLevel(self, level: int | str) -> None:
        self.level = _to_level(level)

    def getEffectiveLevel(self) -> int:
        return self.level or (parent.getEffectiveLevel() if (parent := self.parent) else NOTSET)

    def isEnabledFor(self, level: int) -> bool:
        is_on = not self.disabled and level > _node.disabled_level
        return is_on and level >= self.getEffectiveLevel()

    def addHandler(self, hdlr: Handler) -> None:
        if hdlr not in self.handlers:
            self.handlers.append(hdlr)

    def removeHandler(self, hdlr: Handler) -> None:
        if hdlr in self.handlers:
            self.handlers.remove(hdlr)

    def hasHandlers(self) -> bool:
        return bool(self._list_handlers())

    def log(self, level: int, msg: object, *args: object, **options: _Any) -> None:
        if (simulator.is_printing or _node.is_observed) and self.isEnabledFor(level):
            self._log(level, msg, args, **options)

    def handle(self, record: LogRecord) -> None:
        if not self.filter(record):
            return
        handlers = self._list_handlers()
        if not handlers and record.levelno >= WARNING:
            handlers = [StreamHandler()]
        for handler in handlers:
            if record.levelno >= handler.level:
                handler.handle(record)

    def _log(self, level: int, msg: object, args: object, **options: _Any) -> None:
        error = options.get("exc_info")
        if isinstance(error, BaseException):
            error = type(error), error, error.__traceback__
        elif error and not isinstance(error, tuple):
            error = sys.exc_info()
        record = LogRecord(self.name, level, msg, args, error)
        vars(record).update(options.get("extra") or {})
        self.handle(record)

    def _list_handlers(self) -> list[Handler]:
        parent = self.parent if self.propagate else None
        return [*self.handlers, *(parent._list_handlers() if parent else [])]

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Logger) and other.name == self.name

    def __hash__(self) -> int:
        return hash(self.name)

    def __repr__(self) -> str:
        return f"<Logger {self.name}>"


class LoggerAdapter(_Levels):
    def __init__(self, logger: _Any, extra: _Any = None, merge_extra: bool = False) -> None:
        self.logger, self.extra, self.merge_extra = logger, extra, merge_extra

    def process(self, msg: object, kwargs: dict[str, _Any]) -> tuple[object, dict[str, _Any]]:
        added = kwargs.get("extra") if self.merge_extra else None
        return msg, kwargs | {"extra": {**(self.extra or {}), **(added or {})}}

    def log(self, level: int, msg: object, *args: object, **options: _Any) -> None:
        if (simulator.is_printing or _node.is_observed) and self.isEnabledFor(level):
            msg, options = self.process(msg, options)
            self.logger.log(level, msg, *args, **options)

    def __getattr__(self, name: str) -> _Any:
        if name not in ("name", "setLevel", "getEffectiveLevel", "isEnabledFor", "hasHandlers"):
            raise AttributeError(f"'LoggerAdapter' object has no attribute {name!r}")
        return getattr(self.logger, name)


class _RootLogger(Logger):
    """The module's `root`. All nodes see the same object, so it takes no attributes of its own."""

    name: _Any = property(lambda _: "root")

    def __init__(self) -> None:
        pass

    def __setattr__(self, name: str, value: object) -> None:
        if name not in (*_DEFAULTS, "handlers", "filters"):
            raise AttributeError(f"The root logger cannot get the attribute {name}")
        super().__setattr__(name, value)

    def __reduce__(self) -> str:
        return "root"


root = _RootLogger()


def getLogger(name: str | None = None) -> Logger:
    return root if name in (None, "", "root") else getLoggerClass()(name)


def getLoggerClass() -> type[Logger]:
    return _node.logger_class or Logger


def setLoggerClass(cls: type[Logger]) -> None:
    _node.logger_class = cls


def basicConfig(*, force: bool = False, level: int | str | None = None, **options: _Any) -> None:
    if root.handlers and not force:
        return
    style = options.get("style", "%")
    default = BASIC_FORMAT if style == "%" else None
    formatter = Formatter(options.get("format", default), options.get("datefmt"), style)
    root.handlers = list(options.get("handlers") or [StreamHandler(options.get("stream"))])
    for handler in root.handlers:
        handler.formatter = handler.formatter or formatter
    if level is not None:
        root.setLevel(level)


def disable(level: int | str = CRITICAL) -> None:
    _node.disabled_level = _to_level(level)


def shutdown(*_: object) -> None:
    pass


captureWarnings = shutdown


def _configure_root() -> Logger:
    if not _node.loggers["root"].get("handlers"):
        basicConfig()
    return root


def log(level: int, msg: object, *args: object, **options: object) -> None:
    _configure_root().log(level, msg, *args, **options)


def debug(msg: object, *args: object, **options: object) -> None:
    _configure_root().debug(msg, *args, **options)


def info(msg: object, *args: object, **options: object) -> None:
    _configure_root().info(msg, *args, **options)


def warning(msg: object, *args: object, **options: object) -> None:
    log(WARNING, msg, *args, **options)


def error(msg: object, *args: object, **options: object) -> None:
    log(ERROR, msg, *args, **options)


def exception(msg: object, *args: object, **options: object) -> None:
    _configure_root().exception(msg, *args, **options)


def critical(msg: object, *args: object, **options: object) -> None:
    log(CRITICAL, msg, *args, **options)


warn, fatal = warning, critical
