# hidden: truthlab-hidden-7f3a
from dataclasses import dataclass, field
from typing import Literal

from api import CanCommit, Command, Context, NodeId, Outcome

RETRY_MS = 100

# A participant's vote, or the outcome once it knows that.
State = Literal["yes", "no"] | Outcome


@dataclass(frozen=True)
class ToParticipant:
    """An outcome, or a question if there is none yet."""

    id: str
    outcome: Outcome | None


@dataclass(frozen=True)
class ToCoordinator:
    id: str
    state: State


@dataclass
class Transaction:
    """A transaction, as the coordinator remembers it."""

    outcome: Outcome | None = None
    yes: set[NodeId] = field(default_factory=set)
    done: set[NodeId] = field(default_factory=set)


class Coordinator:
    def __init__(self, context: Context) -> None:
        self.context = context
        self.transactions: dict[str, Transaction] = {}

    def on_start(self) -> None:
        self.transactions = self.context.load("all") or {}
        for id, transaction in self.transactions.items():
            if transaction.outcome is not None:
                self.context.reply(id, transaction.outcome)
        self.send_all()

    def on_command(self, command: Command) -> None:
        self.transactions[command.id] = Transaction()
        self.save()
        self.send_all()

    def on_message(self, sender: NodeId, message: ToCoordinator) -> None:
        transaction = self.transactions[message.id]
        if message.state in ("commit", "abort"):
            transaction.done.add(sender)
            self.save()
        elif transaction.outcome is None:
            self.count_vote(sender, message, transaction)

    def on_timer(self, name: str) -> None:
        self.send_all()

    def count_vote(
        self, sender: NodeId, vote: ToCoordinator, transaction: Transaction
    ) -> None:
        if vote.state == "yes":
            transaction.yes.add(sender)
        if vote.state == "no":
            transaction.outcome = "abort"
        elif len(transaction.yes) == len(self.context.peers):
            transaction.outcome = "commit"
        # After this is saved, the outcome can no longer change.
        self.save()
        if transaction.outcome is not None:
            self.context.reply(vote.id, transaction.outcome)
            self.send_all()

    def send_all(self) -> None:
        """Sends each question or outcome to all who have not answered it."""
        for id, transaction in self.transactions.items():
            outcome = transaction.outcome
            answered = transaction.yes if outcome is None else transaction.done
            for peer in self.context.peers:
                if peer not in answered:
                    self.context.send(peer, ToParticipant(id, outcome))
                    self.context.set_timer("retry", RETRY_MS)

    def save(self) -> None:
        self.context.save("all", self.transactions)


class Participant:
    def __init__(self, context: Context, can_commit: CanCommit) -> None:
        self.context = context
        self.can_commit = can_commit
        self.states: dict[str, State] = {}

    def on_start(self) -> None:
        self.states = self.context.load("states") or {}
        # The last outcome may have been saved, but not carried out.
        for id, state in self.states.items():
            if state == "commit" or state == "abort":
                self.context.reply(id, state)

    def on_message(self, coordinator: NodeId, message: ToParticipant) -> None:
        id, outcome = message.id, message.outcome
        if outcome is not None:
            self.states[id] = outcome
        elif id not in self.states:
            self.states[id] = "yes" if self.can_commit(id) else "no"
        self.context.save("states", self.states)
        if outcome is not None:
            self.context.reply(id, outcome)
        self.context.send(coordinator, ToCoordinator(id, self.states[id]))
