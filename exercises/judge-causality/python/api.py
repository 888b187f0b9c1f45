from dataclasses import dataclass
from typing import Literal, Protocol

# The name of a node: n1, n2, ... Each has one user.
NodeId = str


@dataclass(frozen=True)
class Event:
    """A user writes or reads a post."""

    # "broadcast": the user of this node writes the post, and the node sends it
    # to all others.
    # "deliver": this node shows the post to its user.
    kind: Literal["broadcast", "deliver"]
    node: NodeId
    # The post's id, which is unique.
    post: str


class CausalityMonitor(Protocol):
    """Your file has a class named Monitor with this method.

    Each run gets a new instance.
    """

    def observe(self, event: Event) -> str | None:
        """Called with each event of a run, in order.

        If an event breaks the promise in the instructions, returns a sentence
        that says what happened. Otherwise, returns None.
        """
        ...
