from dataclasses import dataclass
from typing import Protocol, TypeVar

NodeId = str


@dataclass(frozen=True)
class Body:
    text: str


@dataclass(frozen=True)
class Command:
    id: str
    client: str
    body: Body


class Context(Protocol):
    id: NodeId
    peers: list[NodeId]

    def send(self, to: NodeId, message: object) -> None: ...

    def set_timer(self, name: str, delay_ms: float) -> None: ...

    def note(self, label: str, data: object = None) -> None: ...


# Stands for a type that you choose.
MessageT = TypeVar("MessageT", contravariant=True)


class PuzzleNode(Protocol[MessageT]):
    def on_command(self, command: Command) -> None: ...

    def on_message(self, sender: NodeId, message: MessageT) -> None: ...

    def on_timer(self, name: str) -> None: ...
