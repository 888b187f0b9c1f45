# hidden: truthlab-hidden-7f3a
from dataclasses import dataclass, field

from api import Add, Command, Config, Context, Get, GroupId, Put

RETRY_MS = 100


@dataclass
class Shard:
    """Everything that moves with a shard."""

    values: dict[str, int] = field(default_factory=dict)
    # The ids of the writes that have taken effect.
    done: set[str] = field(default_factory=set)


@dataclass(frozen=True)
class Handover:
    """A shard on its way to its owner in the configuration with this number."""

    number: int
    shard: int
    sender: GroupId
    to: GroupId
    data: Shard


@dataclass(frozen=True)
class Receipt:
    """Confirms that a handover is in the new owner's log."""

    number: int
    shard: int


@dataclass(frozen=True)
class Switch:
    config: Config


Entry = Command | Handover | Receipt | Switch


class Group:
    """Only on_apply changes the state, so a new leader gets it from the log."""

    def __init__(self, context: Context) -> None:
        self.context = context
        first = context.config(0)
        assert first is not None
        self.config = first
        # The shards that this group owns and has received.
        self.shards = {shard: Shard() for shard in self.list_own_shards()}
        self.outbox: dict[Receipt, Handover] = {}

    def on_start(self) -> None:
        self.context.set_timer("retry", RETRY_MS)

    def on_timer(self, name: str) -> None:
        self.propose_next_config()
        for handover in self.outbox.values():
            self.context.send(handover.to, handover)
        self.context.set_timer("retry", RETRY_MS)

    def on_command(self, command: Command) -> None:
        if command.shard in self.shards:
            self.context.append(command)

    def on_config(self, config: Config) -> None:
        self.propose_next_config()

    def on_message(self, sender: GroupId, message: Handover | Receipt) -> None:
        self.context.append(message)

    def on_apply(self, entry: Entry) -> None:
        match entry:
            case Switch(config):
                self.switch_to(config)
            case Handover():
                self.install(entry)
            case Receipt():
                self.outbox.pop(entry, None)
            case _:
                self.execute(entry)

    def execute(self, command: Command) -> None:
        data = self.shards.get(command.shard)
        # The shard may have left since the command was appended.
        if data is None:
            return
        value = data.values.get(command.key, 0)
        match command:
            case Get():
                self.context.reply(command.id, value)
                return
            case Put() if command.id not in data.done:
                data.values[command.key] = command.value
            case Add() if command.id not in data.done:
                data.values[command.key] = value + command.amount
        data.done.add(command.id)
        self.context.reply(command.id)

    def propose_next_config(self) -> None:
        config = self.context.config(self.config.number + 1)
        if config is not None and self.has_all_shards():
            self.context.append(Switch(config))

    def list_own_shards(self) -> list[int]:
        owners = enumerate(self.config.owners)
        return [shard for shard, owner in owners if owner == self.context.id]

    def has_all_shards(self) -> bool:
        return all(shard in self.shards for shard in self.list_own_shards())

    def switch_to(self, config: Config) -> None:
        if config.number != self.config.number + 1:
            return
        self.config = config
        for shard in list(self.shards):
            to = config.owners[shard]
            if to == self.context.id:
                continue
            data = self.shards.pop(shard)
            handover = Handover(config.number, shard, self.context.id, to, data)
            self.outbox[Receipt(config.number, shard)] = handover
            self.context.send(to, handover)

    def install(self, handover: Handover) -> None:
        number, shard = handover.number, handover.shard
        # The sender will try again when this group has caught up.
        if number > self.config.number:
            return
        # A group leaves a configuration only with all its shards, so an older
        # handover is a copy.
        if number == self.config.number and shard not in self.shards:
            self.shards[shard] = handover.data
        self.context.send(handover.sender, Receipt(number, shard))
