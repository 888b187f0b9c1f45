from dataclasses import dataclass
from typing import Any, ClassVar, Protocol

# The name of a node: n1 is the lock service, n2 the storage, and all others
# are workers.
NodeId = str


@dataclass(frozen=True)
class Acquire:
    """A worker wants the lock."""

    type: ClassVar = "acquire"


@dataclass(frozen=True)
class Release:
    """A worker no longer needs the lock."""

    type: ClassVar = "release"
    token: int


# A worker's message to the lock service.
LockRequest = Acquire | Release


@dataclass(frozen=True)
class Granted:
    """The lock service gives a worker the lock."""

    type: ClassVar = "granted"
    # The fencing token of this lease, at most 2**53 - 1.
    token: int


@dataclass(frozen=True)
class Read:
    type: ClassVar = "read"
    token: int


@dataclass(frozen=True)
class Write:
    type: ClassVar = "write"
    token: int
    lines: list[str]


# A worker's message to the storage, with the token of its lease.
StorageRequest = Read | Write


@dataclass(frozen=True)
class Content:
    type: ClassVar = "content"
    token: int
    lines: list[str]


@dataclass(frozen=True)
class Written:
    type: ClassVar = "written"
    token: int


@dataclass(frozen=True)
class Refused:
    type: ClassVar = "refused"
    token: int


# The storage's answer, with the token of the request.
StorageAnswer = Content | Written | Refused


class Context(Protocol):
    """Everything that a node can use.

    What you send, save or note is copied immediately. It may be any data: None,
    numbers, strings, tuples, lists, dicts, sets, and your own enums and
    dataclasses.
    """

    id: NodeId
    # The other nodes, always in the same order.
    peers: list[NodeId]

    def send(self, to: NodeId, message: object) -> None: ...

    def save(self, key: str, value: object) -> None:
        """Writes a value to disk. It survives every crash."""
        ...

    def load(self, key: str) -> Any:
        """Returns a copy of the last value saved under the key, or None."""
        ...

    def set_timer(self, name: str, delay_ms: float) -> None:
        """Calls on_timer(name) after delay_ms.

        Setting a timer with the same name again replaces it. A crash removes
        all timers.
        """
        ...

    def clear_timer(self, name: str) -> None: ...

    def now(self) -> float:
        """Returns the time on this node's clock, in milliseconds.

        The clock may jump at any moment.
        """
        ...

    def random(self) -> float:
        """Returns a random number from 0 up to, but not including, 1."""
        ...

    def note(self, label: str, data: object = None) -> None:
        """Adds a line to the trace, for you to read."""
        ...


class LockServiceNode(Protocol):
    """Your file has a class named LockService with these methods.

    Its constructor gets the context. You may leave out on_start and on_timer.
    """

    def on_start(self) -> None: ...

    def on_message(self, worker: NodeId, request: LockRequest) -> None: ...

    def on_timer(self, name: str) -> None: ...


class StorageNode(Protocol):
    """Your file has a class named Storage with these methods.

    Its constructor gets the context. You may leave out on_start and on_timer.
    """

    def on_start(self) -> None: ...

    def on_message(self, worker: NodeId, request: StorageRequest) -> None: ...

    def on_timer(self, name: str) -> None: ...
