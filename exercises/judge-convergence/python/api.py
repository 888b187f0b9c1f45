from dataclasses import dataclass
from typing import Protocol

# The name of a node: n1, n2, ... Each has a copy of the shopping list.
NodeId = str


@dataclass(frozen=True)
class Event:
    """A node shows its shopping list to its user."""

    node: NodeId
    # The updates that have reached this node so far, in the order in which they
    # arrived. Each has an id of its own.
    updates: list[str]
    # The list that the node shows, in alphabetical order.
    items: list[str]


class ConvergenceMonitor(Protocol):
    """Your file has a class named Monitor with this method.

    Each run gets a new instance.
    """

    def observe(self, event: Event) -> str | None:
        """Called with each event of a run, in order.

        If an event breaks the promise in the instructions, returns a sentence
        that says what happened. Otherwise, returns None.
        """
        ...
