from dataclasses import dataclass
from typing import ClassVar, Protocol

# The name of a node: n1, n2, ...
NodeId = str


@dataclass(frozen=True)
class Read:
    """A client asks a node for the value."""

    kind: ClassVar = "call"
    op: ClassVar = "read"
    node: NodeId
    # The command's id, which is unique.
    id: str


@dataclass(frozen=True)
class Write:
    """A client sends a node a new value."""

    kind: ClassVar = "call"
    op: ClassVar = "write"
    node: NodeId
    id: str
    value: str


@dataclass(frozen=True)
class Answer:
    """A client gets the answer to its command."""

    kind: ClassVar = "answer"
    node: NodeId
    # The id of the command that is answered. Some commands never are.
    id: str
    # The value that was read or written.
    value: str


Call = Read | Write
Event = Call | Answer


class RegisterMonitor(Protocol):
    """Your file has a class named Monitor with this method.

    Each run gets a new instance.
    """

    def observe(self, event: Event) -> str | None:
        """Called with each event of a run, in order.

        If an event breaks the promise in the instructions, returns a sentence
        that says what happened. Otherwise, returns None.
        """
        ...
