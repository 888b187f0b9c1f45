# hidden: truthlab-hidden-7f3a
from dataclasses import dataclass, field

from api import Command, Context, NodeId, Read, Value

RETRY_MS = 100


@dataclass(frozen=True, order=True)
class Copy:
    """A value and its version: a number, and the node that wrote it."""

    number: int
    node: NodeId
    value: Value = field(compare=False)


@dataclass(frozen=True)
class Ask:
    """Asks for a node's copy. If there is one to store, it stores it first."""

    round: int
    store: Copy | None


@dataclass(frozen=True)
class Answer:
    round: int
    copy: Copy


Message = Ask | Answer


@dataclass
class Round:
    command: Command
    store: Copy | None
    answers: dict[NodeId, Copy]


class QuorumRegister:
    def __init__(self, context: Context) -> None:
        self.context = context
        self.copy = Copy(0, "", None)
        self.rounds: dict[int, Round] = {}
        self.last_round = 0
        self.last_number = 0

    def on_command(self, command: Command) -> None:
        self.begin(command, None)

    def on_message(self, sender: NodeId, message: Message) -> None:
        match message:
            case Answer(number, copy):
                self.collect(sender, number, copy)
            case Ask(number, store):
                if store is not None and store > self.copy:
                    self.copy = store
                self.send(sender, Answer(number, self.copy))

    def on_timer(self, name: str) -> None:
        for number in list(self.rounds):
            self.ask(number)
        if self.rounds:
            self.context.set_timer("retry", RETRY_MS)

    def begin(self, command: Command, store: Copy | None) -> None:
        if not self.rounds:
            self.context.set_timer("retry", RETRY_MS)
        self.last_round += 1
        self.rounds[self.last_round] = Round(command, store, {})
        self.ask(self.last_round)

    def ask(self, number: int) -> None:
        """Sends a round's question to all nodes that have not answered it."""
        pending = self.rounds[number]
        for node in [self.context.id, *self.context.peers]:
            if node not in pending.answers:
                self.send(node, Ask(number, pending.store))

    def send(self, to: NodeId, message: Message) -> None:
        # A node needs no network to ask itself.
        if to == self.context.id:
            self.on_message(to, message)
        else:
            self.context.send(to, message)

    def collect(self, sender: NodeId, number: int, copy: Copy) -> None:
        pending = self.rounds.get(number)
        if pending is None:
            return
        pending.answers[sender] = copy
        if len(pending.answers) <= (len(self.context.peers) + 1) / 2:
            return
        del self.rounds[number]
        if pending.store is None:
            self.begin(pending.command, self.choose(pending))
        else:
            self.context.reply(pending.command.id, pending.store.value)

    def choose(self, query: Round) -> Copy:
        """Returns what a majority must store before the client's answer."""
        newest = max(query.answers.values())
        request = query.command.body
        if isinstance(request, Read):
            return newest
        # Two writes at this node may have found the same version.
        self.last_number = max(self.last_number, newest.number) + 1
        return Copy(self.last_number, self.context.id, request.value)
