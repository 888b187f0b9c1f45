from dataclasses import dataclass
from typing import Any, ClassVar, Protocol

# The name of a node: n1, n2, ...
NodeId = str


@dataclass(frozen=True)
class Entry:
    """An entry of the log. In this exercise, only its term matters."""

    term: int
    command: object


@dataclass(frozen=True)
class RequestVote:
    """A candidate asks for a vote."""

    type: ClassVar = "RequestVote"
    # The candidate's term.
    term: int
    candidate_id: NodeId
    # The index of the candidate's last entry, from 1. 0 if its log is empty.
    last_log_index: int
    # The term of that entry. 0 if the log is empty.
    last_log_term: int


@dataclass(frozen=True)
class RequestVoteReply:
    type: ClassVar = "RequestVoteReply"
    # The voter's current term. If it grants its vote, this is at least the
    # candidate's term.
    term: int
    vote_granted: bool


@dataclass(frozen=True)
class AppendEntries:
    """A leader's heartbeat, sent regularly to every other node.

    In this exercise, it has no entries.
    """

    type: ClassVar = "AppendEntries"
    term: int
    leader_id: NodeId
    # The index of the leader's last entry. Its log does not grow here.
    prev_log_index: int
    prev_log_term: int
    entries: list[Entry]
    # Always 0 in this exercise.
    leader_commit: int


@dataclass(frozen=True)
class AppendEntriesReply:
    type: ClassVar = "AppendEntriesReply"
    term: int
    # False if the leader's term is older than this node's.
    success: bool


# The messages of figure 2 of the Raft paper. To add fields to one, write a
# dataclass that inherits from it, and give the new fields defaults. You may
# also send messages of your own, such as a pre-vote. Your nodes receive them
# like all others, and no check looks at them. From the next exercise on, a node
# must also understand requests that lack your fields.
Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply


class Context(Protocol):
    """Everything that a node can use.

    What you send, save or note is copied immediately. It may be any data: None,
    numbers, strings, tuples, lists, dicts, sets, and your own enums and
    dataclasses. Functions are rejected.
    """

    id: NodeId
    # The other nodes, always in the same order. A cluster has 1 to 7 nodes.
    peers: list[NodeId]

    def now(self) -> float:
        """Returns the time on this node's clock, in milliseconds.

        The clock starts at an arbitrary time, runs too fast or too slow, and
        may jump.
        """
        ...

    def random(self) -> float:
        """Returns a random number from 0 up to, but not including, 1.

        The module random draws from the same numbers.
        """
        ...

    def send(self, to: NodeId, message: object) -> None:
        """Sends a message.

        The network may lose, delay, duplicate or reorder it.
        """
        ...

    def set_timer(self, name: str, delay_ms: float) -> None:
        """Calls on_timer(name) after delay_ms.

        Setting a timer with the same name again replaces it.
        """
        ...

    def clear_timer(self, name: str) -> None: ...

    def save(self, key: str, value: object) -> None:
        """Writes a value to disk.

        It survives every crash, like all values written before.
        """
        ...

    def write(self, key: str, value: object) -> None:
        """Writes a value to the disk's cache.

        A power failure loses it, unless sync or save follows.
        """
        ...

    def sync(self) -> None:
        """Makes all earlier writes durable."""
        ...

    def load(self, key: str) -> Any:
        """Returns the last value saved or written under the key, or None."""
        ...

    def note(self, label: str, data: object = None) -> None:
        """Adds a line to the trace, for you to read."""
        ...


class RaftProgram(Protocol):
    """Your file has a class named RaftNode with these methods.

    Its constructor gets the context and the node's log, a list of entries.
    Every start and restart creates a new instance, since a crash loses all its
    attributes.

    A crash can happen between any two calls of context. If you save a value
    before you send a message, it is on disk by the time the message is sent.
    What you save afterwards may be lost.
    """

    def on_start(self) -> None:
        """Called once after each start."""
        ...

    def on_message(self, sender: NodeId, message: Message) -> None: ...

    def on_timer(self, name: str) -> None: ...
