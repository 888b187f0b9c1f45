from dataclasses import dataclass
from typing import Protocol, TypeVar

# The name of a node: n1, n2, ...
NodeId = str


@dataclass(frozen=True)
class Post:
    """A post. Its id is unique."""

    id: str
    text: str


@dataclass(frozen=True)
class Command:
    """A user's request to this node: publish the post in body."""

    id: str
    client: str
    body: Post


class Context(Protocol):
    """Everything that a node can use.

    What you send, deliver or note is copied immediately. It may be any data:
    None, numbers, strings, tuples, lists, dicts, sets, and your own enums and
    dataclasses.
    """

    id: NodeId
    # The other nodes, always in the same order.
    peers: list[NodeId]

    def send(self, to: NodeId, message: object) -> None:
        """Sends a message. A node can also send messages to itself."""
        ...

    def apply(self, place: int, post: Post) -> None:
        """Delivers a post to this node's user.

        place is the number of this delivery at this node: 1, 2, 3, ...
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


class CausalBroadcastNode(Protocol[MessageT]):
    """Your file has a class named CausalBroadcast with these methods.

    Its constructor gets the context. MessageT is the type of the messages that
    you send. You may leave out on_start and on_timer.
    """

    def on_start(self) -> None: ...

    def on_command(self, command: Command) -> None: ...

    def on_message(self, sender: NodeId, message: MessageT) -> None: ...

    def on_timer(self, name: str) -> None: ...
