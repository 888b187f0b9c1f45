from dataclasses import dataclass
from typing import ClassVar, Protocol, TypeVar

# The name of a group: n2, n3, ... The node n1 is the controller.
GroupId = str


@dataclass(frozen=True)
class Config:
    """Says which group owns each shard."""

    # 0 for the first configuration, then 1, 2, ... without gaps.
    number: int
    # owners[shard] owns the shard. The length never changes in a run.
    owners: list[GroupId]


@dataclass(frozen=True)
class Get:
    """Reads a key's value. A key that was never written has the value 0."""

    op: ClassVar = "get"
    id: str
    shard: int
    key: str


@dataclass(frozen=True)
class Put:
    """Sets a key's value."""

    op: ClassVar = "put"
    id: str
    shard: int
    key: str
    value: int


@dataclass(frozen=True)
class Add:
    """Adds a number to a key's value."""

    op: ClassVar = "add"
    id: str
    shard: int
    key: str
    amount: int


# A client's command. A client that gets no answer sends the same command again,
# with the same id, to any group. A key is always in the same shard.
Command = Get | Put | Add


class Context(Protocol):
    """Everything that a group can use.

    What you append, send or note is copied immediately. It may be any data:
    None, numbers, strings, tuples, lists, dicts, sets, and your own enums and
    dataclasses.
    """

    id: GroupId
    # The other groups, always in the same order, without the controller.
    peers: list[GroupId]

    def config(self, number: int) -> Config | None:
        """Returns a configuration.

        Returns None if neither it nor a later one has reached this group.
        Configuration 0 is always there. A crash loses none.
        """
        ...

    def append(self, entry: object) -> None:
        """Proposes an entry for this group's log.

        Once it is committed, on_apply gets it. It may get lost, be committed
        twice, or be committed after later ones. In a trace, it is a message
        from the group to itself.
        """
        ...

    def send(self, to: GroupId, message: object) -> None:
        """Sends a message to a group.

        The network may lose, delay, duplicate or reorder it.
        """
        ...

    def reply(self, id: str, value: int | None = None) -> None:
        """Answers the command with this id. A Get returns value."""
        ...

    def set_timer(self, name: str, delay_ms: float) -> None:
        """Calls on_timer(name) after delay_ms.

        Setting a timer with the same name again replaces it.
        """
        ...

    def clear_timer(self, name: str) -> None: ...

    def random(self) -> float:
        """Returns a random number from 0 up to, but not including, 1."""
        ...

    def note(self, label: str, data: object = None) -> None:
        """Adds a line to the trace, for you to read."""
        ...


# These stand for types that you choose.
EntryT = TypeVar("EntryT", contravariant=True)
MessageT = TypeVar("MessageT", contravariant=True)


class GroupNode(Protocol[EntryT, MessageT]):
    """Your file has a class named Group with these methods.

    Its constructor gets the context. EntryT is the type of the entries that you
    append, and MessageT the type of the messages that you send. Only on_command
    and on_apply are required.
    """

    def on_start(self) -> None:
        """The group starts. After a crash, it has replayed its log by now."""
        ...

    def on_command(self, command: Command) -> None:
        """A client sends a command to this group."""
        ...

    def on_config(self, config: Config) -> None:
        """The controller announces a configuration.

        It may skip numbers, and an old announcement may arrive again. A crash
        does not repeat any.
        """
        ...

    def on_apply(self, entry: EntryT) -> None:
        """An entry is committed.

        After a crash, a new instance gets all entries again, in the same order.
        During this replay, send, reply, append and note do nothing. Timers work
        as usual.
        """
        ...

    def on_message(self, sender: GroupId, message: MessageT) -> None: ...

    def on_timer(self, name: str) -> None: ...
