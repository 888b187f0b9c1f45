from dataclasses import dataclass
from typing import ClassVar, Protocol, TypeVar

# The name of a node: n1, n2, ...
NodeId = str


@dataclass(frozen=True)
class Get:
    """Reads a key's value. A key that was never written has the value 0."""

    op: ClassVar = "get"
    id: str
    key: str


@dataclass(frozen=True)
class Put:
    """Sets a key's value."""

    op: ClassVar = "put"
    id: str
    key: str
    value: int


@dataclass(frozen=True)
class Add:
    """Adds a number to a key's value."""

    op: ClassVar = "add"
    id: str
    key: str
    amount: int


# A client's command. A client that gets no answer sends the same command again,
# with the same id, to any node.
Command = Get | Put | Add


class Context(Protocol):
    """Everything that a node can use.

    What you append, send or note is copied immediately. It may be any data:
    None, numbers, strings, tuples, lists, dicts, sets, and your own enums and
    dataclasses. Functions are rejected.
    """

    id: NodeId
    # The other nodes, always in the same order.
    peers: list[NodeId]

    def term(self) -> int:
        """Returns the latest term that this node knows. It survives crashes."""
        ...

    def is_leader(self) -> bool:
        """Returns whether this node leads its term, as far as it knows.

        Another node may already lead a later one.
        """
        ...

    def append(self, entry: object) -> None:
        """Adds an entry to Raft's log if this node is the leader.

        Otherwise, it does nothing. Once the entry is committed, every node gets
        it in on_apply. It may get lost if another node becomes the leader.
        """
        ...

    def send(self, to: NodeId, message: object) -> None:
        """Sends a message to another node.

        The network may lose, delay, duplicate or reorder it.
        """
        ...

    def reply(self, id: str, value: int | None = None) -> None:
        """Answers the command with this id. value is what a Get returns."""
        ...

    def set_timer(self, name: str, delay_ms: float) -> None:
        """Calls on_timer(name) after delay_ms.

        Setting a timer with the same name again replaces it.
        """
        ...

    def clear_timer(self, name: str) -> None: ...

    def now(self) -> float:
        """Returns the time on this node's clock, in milliseconds.

        The clock may be wrong, and jump.
        """
        ...

    def random(self) -> float:
        """Returns a random number from 0 up to, but not including, 1."""
        ...

    def note(self, label: str, data: object = None) -> None:
        """Adds a line to the trace, for you to read."""
        ...


# These stand for types that you choose.
EntryT = TypeVar("EntryT", contravariant=True)
MessageT = TypeVar("MessageT", contravariant=True)


class StoreNode(Protocol[EntryT, MessageT]):
    """Your file has a class named Store with these methods.

    Its constructor gets the context. Only on_command and on_apply are required.
    EntryT is the type of the entries that you append, and MessageT the type of
    the messages that you send.
    """

    def on_start(self) -> None: ...

    def on_command(self, command: Command) -> None:
        """A client sends a command to this node."""
        ...

    def on_apply(self, entry: EntryT | None, term: int) -> None:
        """An entry is committed.

        Every node gets all entries, in the same order, and again from the first
        one after a restart. term is the term of the leader that appended it.
        Raft itself appends None whenever a new leader begins.
        """
        ...

    def on_message(self, sender: NodeId, message: MessageT) -> None: ...

    def on_timer(self, name: str) -> None: ...
