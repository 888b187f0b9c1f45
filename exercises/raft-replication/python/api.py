from dataclasses import dataclass
from typing import Any, ClassVar, Protocol

# The name of a node: n1, n2, ...
NodeId = str


@dataclass(frozen=True)
class Command:
    """A client's command."""

    # Unique. A client sends each command only once.
    id: str
    client: str
    # Only the state machine needs to understand it. Pass it on as it is.
    body: object


@dataclass(frozen=True)
class Reply:
    """The answer to a client's command."""

    # True means that the command is committed, and that this node has applied
    # it. False promises nothing: the command may still be applied later.
    ok: bool
    # The node that the client should ask instead.
    leader: NodeId | None = None


@dataclass(frozen=True)
class Entry:
    """An entry of the log.

    Indices start at 1. Index 0 means the position before the first entry, and
    its term is 0.
    """

    term: int
    # Either the client's complete Command or only its body. An entry without a
    # command, such as the first one of a new leader, has None.
    command: Any


@dataclass(frozen=True)
class RequestVote:
    type: ClassVar = "RequestVote"
    term: int
    candidate_id: NodeId
    last_log_index: int
    last_log_term: int


@dataclass(frozen=True)
class RequestVoteReply:
    type: ClassVar = "RequestVoteReply"
    term: int
    vote_granted: bool


@dataclass(frozen=True)
class AppendEntries:
    type: ClassVar = "AppendEntries"
    term: int
    leader_id: NodeId
    prev_log_index: int
    prev_log_term: int
    # Empty if the leader has no entries to send.
    entries: list[Entry]
    leader_commit: int


@dataclass(frozen=True)
class AppendEntriesReply:
    """A follower's answer to AppendEntries.

    To update its next_index and match_index, a leader may need to know which
    message this answers. In the paper, the leader remembers what it has sent.
    You can add a field instead:

        @dataclass(frozen=True)
        class Appended(AppendEntriesReply):
            match_index: int = 0
    """

    type: ClassVar = "AppendEntriesReply"
    term: int
    success: bool


# The messages of figure 2 of the Raft paper. To add fields to one, write a
# dataclass that inherits from it, and give the new fields defaults. You may
# also send messages of your own.
Message = RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply


class Context(Protocol):
    """Everything that a node can use.

    What you send, save, apply or note is copied immediately. It may be any
    data: None, numbers, strings, tuples, lists, dicts, sets, and your own enums
    and dataclasses. Functions are rejected.
    """

    id: NodeId
    # The other nodes, always in the same order.
    peers: list[NodeId]

    def now(self) -> float:
        """Returns the time on this node's clock, in milliseconds.

        The clock starts at an arbitrary time.
        """
        ...

    def random(self) -> float:
        """Returns a random number from 0 up to, but not including, 1."""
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
        """Returns a copy of the last value saved or written under the key.

        Returns None if there is none.
        """
        ...

    def apply(self, index: int, command: object) -> None:
        """Applies a committed command to the state machine.

        Indices start at 1. Raft keeps the latest one in last_applied.
        """
        ...

    def reply(self, id: str, result: Reply) -> None:
        """Answers the client's command that has this id."""
        ...

    def note(self, label: str, data: object = None) -> None:
        """Adds a line to the trace, for you to read."""
        ...


class RaftProgram(Protocol):
    """Your file has a class named RaftNode with these methods.

    Its constructor gets the context, and an empty log if it requires one. You
    may leave out on_command in stage 1.
    """

    def on_start(self) -> None:
        """Called once, when the node starts."""
        ...

    def on_message(self, sender: NodeId, message: Message) -> None: ...

    def on_timer(self, name: str) -> None: ...

    def on_command(self, command: Command) -> None: ...
