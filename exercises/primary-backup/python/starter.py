from dataclasses import dataclass

from api import Append, Command, Context, NodeId, Put, View


@dataclass(frozen=True)
class State:
    """The primary's whole store, for the backup of a new view."""

    # The number of the sender's view.
    view: int
    # In each view, the state is 0, and the commands follow from 1.
    index: int
    values: dict[str, str]
    answers: dict[str, str]


@dataclass(frozen=True)
class Forward:
    """One command, from the primary to the backup."""

    view: int
    index: int
    command: Command


@dataclass(frozen=True)
class Ack:
    """The backup has the state or the command with this view and index."""

    view: int
    index: int


Message = State | Forward | Ack


class Server:
    def __init__(self, context: Context) -> None:
        self.context = context
        # None until this server learns of a view.
        self.view: View | None = None
        self.values: dict[str, str] = {}
        # By id: the answer to each finished write.
        self.answers: dict[str, str] = {}
        # The index that is due in this view.
        self.next = 0

    def on_view(self, view: View) -> None:
        self.view = view
        self.next = 0
        self.advance()

    def on_command(self, command: Command) -> None:
        if self.view is None or self.view.primary != self.context.id:
            return
        # TODO stage 4: queue the command until the backup has it.
        self.context.reply(command.id, self.execute(command))

    def on_message(self, sender: NodeId, message: Message) -> None:
        # TODO stage 5: ignore messages from other views.
        # TODO stage 6: a State or a Forward may be a duplicate.
        match message:
            case State():
                # TODO stage 2: adopt this state, and reply.
                pass
            case Forward():
                # TODO stage 4: execute the command, and reply.
                pass
            case Ack():
                # TODO stage 2: the backup has the state.
                # TODO stage 4: or it has the first command of the queue.
                pass

    def on_timer(self, name: str) -> None:
        # TODO stage 3: your last message may have been lost.
        pass

    def advance(self) -> None:
        """As the primary, sends the backup whatever it needs next."""
        if self.view is None or self.view.primary != self.context.id:
            return
        # TODO stage 2: the backup isn't ready to take over. Send it the state.
        # TODO stage 3: set the resend timer.
        # TODO stage 4: after the state, forward the first command of the queue.
        self.context.acknowledge(self.view.number)

    def execute(self, command: Command) -> str:
        """Carries out a command, and returns its answer."""
        # TODO stage 1: this command may be a retry.
        match command:
            case Put(key=key, value=value):
                self.values[key] = value
            case Append(key=key, value=value):
                self.values[key] = self.values.get(key, "") + value
        return self.values.get(command.key, "")
