from dataclasses import dataclass
from typing import ClassVar, Protocol, TypeVar

# The name of a node: n1, n2, ...
NodeId = str

# The content of the register. It is None until somebody writes.
Value = str | None


@dataclass(frozen=True)
class Read:
    op: ClassVar = "read"


@dataclass(frozen=True)
class Write:
    op: ClassVar = "write"
    value: str


# What a client asks this node to do.
Request = Read | Write


@dataclass(frozen=True)
class Command:
    """A client's request, with an id for the answer."""

    id: str
    client: str
    body: Request


class Context(Protocol):
    """Everything that a node can use.

    What you send or note is copied immediately. It may be any data: None,
    numbers, strings, tuples, lists, dicts, sets, and your own enums and
    dataclasses.
    """

    id: NodeId
    # The other nodes, always in the same order.
    peers: list[NodeId]

    def send(self, to: NodeId, message: object) -> None:
        """Sends a message. A node can also send messages to itself."""
        ...

    def reply(self, id: str, value: Value) -> None:
        """Answers the command with this id.

        A read returns value. For a write it can be anything: the answer only
        confirms it.
        """
        ...

    def set_timer(self, name: str, delay_ms: float) -> None:
        """Calls on_timer(name) after delay_ms.

        Setting a timer with the same name again replaces it.
        """
        ...

    def clear_timer(self, name: str) -> None: ...

    def now(self) -> float:
        """Returns the time on this node's clock, in milliseconds."""
        ...

    def random(self) -> float:
        """Returns a random number from 0 up to, but not including, 1."""
        ...

    def note(self, label: str, data: object = None) -> None:
        """Adds a line to the trace, for you to read."""
        ...


# Stands for a type that you choose.
MessageT = TypeVar("MessageT", contravariant=True)


class QuorumRegisterNode(Protocol[MessageT]):
    """Your file has a class named QuorumRegister with these methods.

    Its constructor gets the context. MessageT is the type of the messages that
    you send. You may leave out on_start and on_timer.
    """

    def on_start(self) -> None: ...

    def on_command(self, command: Command) -> None: ...

    def on_message(self, sender: NodeId, message: MessageT) -> None: ...

    def on_timer(self, name: str) -> None: ...
