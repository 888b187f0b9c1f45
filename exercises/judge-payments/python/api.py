from dataclasses import dataclass
from typing import Literal, Protocol

# The name of a node: n1 is the bank, and all others are shops.
NodeId = str


@dataclass(frozen=True)
class Event:
    """Something happens to an order."""

    # "order": a customer pays at the shop.
    # "request": the bank receives a request to charge it, maybe a retry.
    # "charge": the bank charges the order.
    # "confirm": the shop tells the customer that the order is paid.
    kind: Literal["order", "request", "charge", "confirm"]
    shop: NodeId
    # Each shop numbers its own orders: 1, 2, 3, ...
    number: int
    cents: int


class PaymentMonitor(Protocol):
    """Your file has a class named Monitor with this method.

    Each run gets a new instance.
    """

    def observe(self, event: Event) -> str | None:
        """Called with each event of a run, in order.

        If an event breaks a promise in the instructions, returns a sentence
        that says what happened. Otherwise, returns None.
        """
        ...
