from dataclasses import dataclass
from typing import Literal

from api import CanCommit, Command, Context, NodeId, Outcome

# A participant's vote, or the outcome once it knows that.
State = Literal["yes", "no"] | Outcome


@dataclass(frozen=True)
class ToParticipant:
    """From the coordinator: a question, or an outcome."""

    id: str
    outcome: Outcome | None = None


@dataclass(frozen=True)
class ToCoordinator:
    """From a participant: its vote, or its confirmation of the outcome."""

    id: str
    state: State


@dataclass
class Transaction:
    """The coordinator's record of one transaction."""

    outcome: Outcome | None
    # The participants that have voted yes.
    yes: set[NodeId]


class Coordinator:
    def __init__(self, context: Context) -> None:
        self.context = context
        # By the transaction's id.
        self.records: dict[str, Transaction] = {}

    def on_start(self) -> None:
        # TODO stage 6: load the records, and finish what is open.
        pass

    def on_command(self, command: Command) -> None:
        """A client wants a transaction."""
        self.records[command.id] = Transaction(outcome=None, yes=set())
        # TODO stage 6: save the records, here and whenever one changes.
        # TODO stage 3: these questions may get lost.
        for peer in self.context.peers:
            self.context.send(peer, ToParticipant(command.id))

    def on_message(self, sender: NodeId, message: ToCoordinator) -> None:
        """A participant has answered."""
        # TODO stage 4: this may be a confirmation.
        # TODO stage 1: this is only one of the votes.
        outcome: Outcome = "commit" if message.state == "yes" else "abort"
        self.context.reply(message.id, outcome)
        for peer in self.context.peers:
            self.context.send(peer, ToParticipant(message.id, outcome))

    def on_timer(self, name: str) -> None:
        # TODO stage 3: send again whatever has no answer yet.
        pass


class Participant:
    def __init__(self, context: Context, can_commit: CanCommit) -> None:
        self.context = context
        self.can_commit = can_commit

    def on_start(self) -> None:
        # TODO stage 5: load the states, and carry out the outcomes among them.
        pass

    def on_message(self, coordinator: NodeId, message: ToParticipant) -> None:
        """The coordinator asks for a vote, or tells the outcome."""
        # TODO stage 2: remember the vote, and later the outcome.
        # TODO stage 5: save them before you act on them.
        if message.outcome is not None:
            self.context.reply(message.id, message.outcome)
            # TODO stage 4: confirm the outcome.
            return
        state: State = "yes" if self.can_commit(message.id) else "no"
        self.context.send(coordinator, ToCoordinator(message.id, state))
