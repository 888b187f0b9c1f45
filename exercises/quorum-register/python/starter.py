from dataclasses import dataclass

from api import Command, Context, NodeId, Read, Value, Write


@dataclass(frozen=True)
class Ask:
    """Asks a node to store something, and to answer."""

    round: int
    # TODO stage 2: send a version with the value.
    # TODO stage 2: a query has nothing to store.
    store: Value


@dataclass(frozen=True)
class Answer:
    round: int
    # TODO stage 2: add the sender's copy.


Message = Ask | Answer


class QuorumRegister:
    def __init__(self, context: Context) -> None:
        self.context = context
        self.value: Value = None
        self.last_round = 0

    def on_command(self, command: Command) -> None:
        """A client asks this node to read or write."""
        # TODO stage 2: a read must ask the others, which may know more.
        # TODO stage 3: so must a write, before it picks a version.
        match command.body:
            case Read():
                self.context.reply(command.id, self.value)
            case Write(value):
                self.start_round(command, value)

    def start_round(self, command: Command, store: Value) -> None:
        self.last_round += 1
        for node in [self.context.id, *self.context.peers]:
            self.context.send(node, Ask(self.last_round, store))
        # TODO stage 1: it's too early to reply. Remember the round instead.
        self.context.reply(command.id, store)

    def on_message(self, sender: NodeId, message: Message) -> None:
        match message:
            case Ask():
                # TODO stage 2: an old value may arrive after a newer one.
                self.value = message.store
                self.context.send(sender, Answer(message.round))
            case Answer():
                # TODO stage 1: reply once more than half have answered.
                # TODO stage 4: a read must first store what it has found.
                # TODO stage 5: two writes must never get the same version.
                pass

    def on_timer(self, name: str) -> None:
        """A timer fires."""
        # TODO stage 6: ask again.
