from dataclasses import dataclass
from typing import ClassVar, Protocol

# The name of a node: n1, n2, ...
NodeId = str


@dataclass(frozen=True)
class RequestVote:
    """The sender is a candidate, and asks for a vote."""

    type: ClassVar = "RequestVote"
    term: int


@dataclass(frozen=True)
class RequestVoteReply:
    type: ClassVar = "RequestVoteReply"
    term: int
    vote_granted: bool


@dataclass(frozen=True)
class AppendEntries:
    """The sender is the leader of this term."""

    type: ClassVar = "AppendEntries"
    term: int


@dataclass(frozen=True)
class AppendEntriesReply:
    type: ClassVar = "AppendEntriesReply"
    term: int
    success: bool


# A message of Raft's elections. Its term is the sender's current term.
Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply


@dataclass(frozen=True)
class Event:
    """A node sends a message. It may arrive late, twice or never."""

    # The sender. Without the underscore, the name would be a keyword.
    from_: NodeId
    to: NodeId
    message: Message


class ElectionMonitor(Protocol):
    """Your file has a class named Monitor with this method.

    Each run gets a new instance.
    """

    def observe(self, event: Event) -> str | None:
        """Called with each event of a run, in order.

        If an event shows a second leader in the same term, returns a sentence
        that says what happened. Otherwise, returns None.
        """
        ...
