from dataclasses import dataclass
from typing import ClassVar, Literal, Protocol

# The name of a node, such as n1.
NodeId = str

Status = Literal["alive", "suspect", "dead"]


@dataclass(frozen=True)
class News:
    """A piece of news about a node, or your opinion of it."""

    node: NodeId
    status: Status
    # A whole number, 0 or more. Only the node itself may raise it.
    incarnation: int


@dataclass(frozen=True)
class Ping:
    """Asks the receiver for an ack with the same seq."""

    type: ClassVar = "ping"
    # A whole number, 0 or more.
    seq: int
    news: list[News]


@dataclass(frozen=True)
class PingRequest:
    """Asks the receiver to ping a third node for the sender."""

    type: ClassVar = "ping-req"
    # The seq of the sender's unanswered ping.
    seq: int
    target: NodeId
    news: list[News]


@dataclass(frozen=True)
class Ack:
    """Answers the ping or ping request with this seq."""

    type: ClassVar = "ack"
    seq: int
    news: list[News]


Message = Ping | PingRequest | Ack


class Context(Protocol):
    """Everything that a node can use. There is no disk."""

    id: NodeId
    # The other nodes, always in the same order.
    peers: list[NodeId]

    def send(self, to: NodeId, message: Message) -> None:
        """Sends a copy of a message to a peer. Only the fields above are sent.

        Raises an exception if one of them is wrong, or if there are over 100
        pieces of news.
        """
        ...

    def report(self, opinion: News) -> None:
        """Announces your new opinion of a peer.

        Repeating your last report, or reporting on yourself, has no effect.
        """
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

        The clock may jump at any moment. Timers are not affected.
        """
        ...

    def random(self) -> float:
        """Returns a random number from 0 up to, but not including, 1."""
        ...

    def note(self, label: str, data: object = None) -> None:
        """Adds a line to the trace, for you to read."""
        ...


class MemberNode(Protocol):
    """Your file has a class named Member with these methods.

    Its constructor gets the context. You may leave out on_start and on_timer.
    """

    def on_start(self) -> None:
        """Called after every start and restart."""
        ...

    def on_message(self, sender: NodeId, message: Message) -> None: ...

    def on_timer(self, name: str) -> None: ...
