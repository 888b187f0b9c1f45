from dataclasses import dataclass
from typing import ClassVar, Protocol, TypeVar

# The name of a node. n1 is the view service, and all others are servers.
NodeId = str


@dataclass(frozen=True)
class View:
    """The view service's decision about the servers' roles."""

    # Starts at 1, and goes up by 1 with each new view.
    number: int
    primary: NodeId
    # None if no other server is available.
    backup: NodeId | None


@dataclass(frozen=True)
class Get:
    """Reads a key's value."""

    op: ClassVar = "get"
    id: str
    key: str


@dataclass(frozen=True)
class Put:
    """Replaces a key's value."""

    op: ClassVar = "put"
    id: str
    key: str
    value: str


@dataclass(frozen=True)
class Append:
    """Adds text to the end of a key's value."""

    op: ClassVar = "append"
    id: str
    key: str
    value: str


# A client's command. A retry has the same id. Every key starts as "", and the
# answer to a command is the key's value right after that command.
Command = Get | Put | Append


class Context(Protocol):
    """Everything that a server can use.

    What you send or note is copied immediately. It may be any data: None,
    numbers, strings, tuples, lists, dicts, sets, and your own enums and
    dataclasses.
    """

    id: NodeId
    # The other servers, always in the same order.
    peers: list[NodeId]

    def acknowledge(self, view_number: int) -> None:
        """Tells the view service that this view's backup can take over.

        One call is enough, even if messages are lost. It does nothing unless
        this server is the primary of its latest view, and that view has this
        number.
        """
        ...

    def send(self, to: NodeId, message: object) -> None:
        """Sends a message to a server.

        The network may lose, delay, duplicate or reorder it.
        """
        ...

    def reply(self, id: str, value: str) -> None:
        """Answers the command with this id."""
        ...

    def set_timer(self, name: str, delay_ms: float) -> None:
        """Calls on_timer(name) after delay_ms.

        Setting a timer with the same name again replaces it. A crash removes
        all timers.
        """
        ...

    def clear_timer(self, name: str) -> None: ...

    def now(self) -> float:
        """Returns the time on this server's clock, in milliseconds.

        The clock may be wrong, and jump.
        """
        ...

    def random(self) -> float:
        """Returns a random number from 0 up to, but not including, 1."""
        ...

    def note(self, label: str, data: object = None) -> None:
        """Adds a line to the trace, for you to read."""
        ...


# Stands for a type that you choose.
MessageT = TypeVar("MessageT", contravariant=True)


class ServerNode(Protocol[MessageT]):
    """Your file has a class named Server with these methods.

    Its constructor gets the context. MessageT is the type of your messages. You
    may leave out on_start, on_message and on_timer.
    """

    def on_start(self) -> None:
        """Runs first, at the start and after each crash."""
        ...

    def on_view(self, view: View) -> None:
        """This server learns of a view.

        Each call has a larger number than the one before, but it may skip
        views. After a restart, commands and messages can arrive before the
        first call.
        """
        ...

    def on_command(self, command: Command) -> None:
        """A client sends a command to this server."""
        ...

    def on_message(self, sender: NodeId, message: MessageT) -> None: ...

    def on_timer(self, name: str) -> None: ...
