"""Refuses calls that would reach the host, sleep or start a thread, with fitting advice."""

import re
import sys
import types
from typing import Any, NoReturn

import simulator

# By topic: the modules and functions that it covers. The longest name counts.
TOPICS = {
    "waiting": "asyncio concurrent multiprocessing sched select selectors threading time.sleep",
    "files": "dbm glob io open os pathlib shelve shutil sqlite3 tempfile",
    "network": "http socket socketserver ssl urllib xmlrpc",
    "main": "argparse atexit cProfile doctest getopt input pdb pytest sys.stdin timeit unittest",
    "names": "os.getpid platform.node socket.gethostname uuid",
    "logging": "logging",
    "code": "compile eval exec",
    "other": "os.cpu_count os.fork os.kill os.system",
}
# The decorators of test frameworks run while the file loads, although its tests never do.
TEST_DECORATOR = r"(unittest|pytest)\..*(skip|expectedFailure|patch|fixture|mark\.)"
# Calls that only prepare something which the sandbox never starts. They do nothing.
PREPARATION = re.compile(
    r"argparse\.ArgumentParser(\.add_\w+|\.set_defaults)*|atexit\.register|faulthandler\.enable"
    r"|asyncio\.(Condition|Event|Lock|Queue|Semaphore)|concurrent\.futures\.\w+Executor"
    r"|gc\.(collect|disable|enable)|locale\.setlocale|signal\.signal"
)
EXCEPTION_NAME = r".*(Error|Exception|Warning|\.error|socket\.timeout)$"


def advise(topic: str | None) -> str:
    """Returns what a program can do instead. It names only what the exercise's API has."""
    api = sys.modules["api"]
    context = getattr(api, "Context", None)
    classes = [each for each in vars(api).values() if getattr(each, "__module__", "") == "api"]
    methods = [method for cls in classes for method in getattr(cls, "__dict__", {}).values()]
    codes = [method.__code__ for method in methods if isinstance(method, types.FunctionType)]
    match topic:
        case "waiting" if hasattr(context, "set_timer"):
            return "handlers run one at a time and never wait, so use context.set_timer()"
        case "waiting":
            return "your code is called one call at a time, and must return without waiting"
        case "files" if hasattr(context, "save"):
            return "a node has no files, so keep its data with context.save()"
        case "files" if any(code.co_name == "state" for code in codes):
            return "a replica has no files, and the simulator saves what state() returns"
        case "files":
            return "there are no files here, so keep your data in memory"
        case "network" if hasattr(context, "send"):
            return "the network is simulated, so use context.send()"
        case "network":
            return "the network is simulated, and the simulator passes your data on"
        case "main":
            return 'put it under `if __name__ == "__main__":`, which only your own Python runs'
        case "names":
            return "make a unique name from a counter, or with uuid.uuid4()"
        case "logging":
            return "use logging.basicConfig(), or a StreamHandler"
        case "code":
            return (
                "read data with json.loads() or ast.literal_eval(), and find methods with getattr()"
            )
        case _:
            return "a program runs in a sandbox, with only a part of the standard library"


def find_topic(name: str) -> str | None:
    topics = {start: each for each, starts in TOPICS.items() for start in starts.split()}
    start = max((each for each in topics if f"{name}.".startswith(f"{each}.")), key=len, default="")
    return topics.get(start)


def refuse(name: str, topic: str | None = None) -> NoReturn:
    """Raises the error for a call. Default topic: that of the name in `TOPICS`."""
    raise RuntimeError(f"{name}() is not available: {advise(topic or find_topic(name))}")


class UnavailableError(Exception):
    """Stands for the exceptions of unavailable modules, so that `except` can name them."""


class Unavailable:
    """A module, or a name in one, that can be imported and mentioned, but not called."""

    __slots__ = ("_name",)
    __all__ = ()
    _name: str

    def __init__(self, name: str) -> None:
        object.__setattr__(self, "_name", name)

    def __call__(self, *values: object, **_keywords: object) -> object:
        is_test = simulator.is_loading and re.match(TEST_DECORATOR, self._name)
        if not is_test and not PREPARATION.fullmatch(self._name):
            refuse(self._name)
        is_decorating = len(values) == 1 and isinstance(values[0], type | types.FunctionType)
        return values[0] if is_decorating else self

    def __getattr__(self, name: str) -> Any:
        return find_unavailable(self._name, name)

    def __setattr__(self, name: str, value: object) -> NoReturn:
        raise AttributeError(f"{self._name} cannot be changed")

    def __delattr__(self, name: str) -> NoReturn:
        raise AttributeError(f"{self._name} cannot be changed")

    def __getitem__(self, _key: object) -> Unavailable:
        return self

    # As a type in an annotation, or as a flag.
    __or__ = __ror__ = __getitem__

    def __iter__(self, *_: object) -> NoReturn:
        refuse(self._name)

    __enter__ = __exit__ = __aenter__ = __aexit__ = __await__ = __iter__

    def __mro_entries__(self, _bases: object) -> tuple[()]:
        return ()

    def __instancecheck__(self, _value: object) -> bool:
        return False

    def __eq__(self, other: object) -> bool:
        return type(other) is Unavailable and other._name == self._name

    def __hash__(self) -> int:
        return hash(self._name)

    def __repr__(self) -> str:
        return self._name

    def __reduce__(self) -> tuple[type, tuple[str]]:
        return Unavailable, (self._name,)


def find_unavailable(owner: str, name: str) -> object:
    # Python and its library probe objects for names with an underscore.
    if name.startswith("_"):
        raise AttributeError(f"{owner} has no attribute {name!r}")
    path = f"{owner}.{name}"
    return UnavailableError if re.match(EXCEPTION_NAME, path) else Unavailable(path)
