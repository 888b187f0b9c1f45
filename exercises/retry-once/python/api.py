from dataclasses import dataclass
from typing import Any, Protocol, TypeVar

# The name of a node: n1 is the bank, and all others are shops.
NodeId = str


@dataclass(frozen=True)
class Order:
    """An order that a customer pays for. Its number is unique in all shops."""

    number: str
    cents: int


@dataclass(frozen=True)
class Command:
    """A customer's request to a shop: charge the order in body."""

    id: str
    client: str
    body: Order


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

    def apply(self, line: int, order: Order) -> None:
        """Only for the bank: charges an order by writing it into the books.

        Lines count from 1, and survive crashes. Writing the same order into
        the same line again changes nothing.
        """
        ...

    def reply(self, id: str, result: object = None) -> None:
        """Only for shops: tells this command's customer that it is paid."""
        ...

    def set_timer(self, name: str, delay_ms: float) -> None:
        """Calls on_timer(name) after delay_ms.

        Setting a timer with the same name again replaces it. A crash removes
        all timers.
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


class ShopNode(Protocol[MessageT]):
    """Your file has a class named Shop with these methods.

    Its constructor gets the context. MessageT is the type of the messages that
    the bank sends. You may leave out on_start and on_timer.
    """

    def on_start(self) -> None: ...

    def on_command(self, command: Command) -> None: ...

    def on_message(self, sender: NodeId, message: MessageT) -> None: ...

    def on_timer(self, name: str) -> None: ...


class BankNode(Protocol[MessageT]):
    """Your file has a class named Bank with these methods.

    Its constructor gets the context. MessageT is the type of the messages that
    shops send. You may leave out on_start and on_timer.
    """

    def on_start(self) -> None: ...

    def on_message(self, sender: NodeId, message: MessageT) -> None: ...

    def on_timer(self, name: str) -> None: ...
