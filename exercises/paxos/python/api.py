from dataclasses import dataclass
from typing import Any, ClassVar, Protocol

# The name of a node, such as n1 or n11. The numbers may have gaps.
NodeId = str

# The number of one attempt to get a value chosen, from 1 to 2**53 - 1. Only one
# node ever sends Prepare or Accept with it.
Ballot = int


@dataclass(frozen=True)
class Proposal:
    """A ballot, and the value that the acceptors were asked to accept in it."""

    ballot: Ballot
    value: str


@dataclass(frozen=True)
class Prepare:
    """A proposer asks the acceptors to accept no lower ballot from now on."""

    type: ClassVar = "Prepare"
    ballot: Ballot


@dataclass(frozen=True)
class Promise:
    """An acceptor promises to accept no lower ballot from now on."""

    type: ClassVar = "Promise"
    # The ballot of the Prepare.
    ballot: Ballot
    # The highest proposal that the acceptor has accepted, if there is one.
    accepted: Proposal | None


@dataclass(frozen=True)
class Accept:
    """A proposer asks the acceptors to accept a value."""

    type: ClassVar = "Accept"
    ballot: Ballot
    value: str


@dataclass(frozen=True)
class Accepted:
    """An acceptor has accepted a ballot's value."""

    type: ClassVar = "Accepted"
    # The ballot of the Accept.
    ballot: Ballot


@dataclass(frozen=True)
class Reject:
    """An acceptor refuses a Prepare or an Accept.

    This message is optional, and no check looks at it.
    """

    type: ClassVar = "Reject"
    # The ballot that it refuses.
    ballot: Ballot
    # The higher ballot that it has promised.
    promised: Ballot


# To add fields to one of these, write a dataclass that inherits from it, and
# give the new fields defaults. You may also send messages of your own, such as
# a dataclass Chosen with a value.
Message = Prepare | Promise | Accept | Accepted | Reject


@dataclass(frozen=True)
class Body:
    """What a client proposes."""

    value: str


@dataclass(frozen=True)
class Command:
    """A client proposes a value, and wants to know which value is chosen."""

    id: str
    client: str
    body: Body


class Context(Protocol):
    """Everything that a node can use.

    What you send, save or note is copied immediately. It may be any data: None,
    numbers, strings, tuples, lists, dicts, sets, and your own enums and
    dataclasses.
    """

    id: NodeId
    # The other nodes, always in the same order. This node is not among them.
    peers: list[NodeId]

    def send(self, to: NodeId, message: object) -> None:
        """Sends a message.

        The network may lose, delay, duplicate or reorder it, even if a node
        sends it to itself.
        """
        ...

    def reply(self, id: str, value: str) -> None:
        """Tells the client of the command with this id the chosen value."""
        ...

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

        The clocks of two nodes may be minutes apart.
        """
        ...

    def random(self) -> float:
        """Returns a random number from 0 up to, but not including, 1.

        The module random draws from the same numbers.
        """
        ...

    def note(self, label: str, data: object = None) -> None:
        """Adds a line to the trace, for you to read."""
        ...


class PaxosProgram(Protocol):
    """Your file has a class named PaxosNode with these methods.

    Its constructor gets the context. Every start and restart creates a new
    instance, since a crash loses all its attributes. You may leave out on_start
    and on_timer.
    """

    def on_start(self) -> None: ...

    def on_command(self, command: Command) -> None: ...

    def on_message(self, sender: NodeId, message: Message) -> None: ...

    def on_timer(self, name: str) -> None: ...
