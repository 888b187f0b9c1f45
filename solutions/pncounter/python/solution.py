# hidden: truthlab-hidden-7f3a
from dataclasses import dataclass

from api import AMOUNT_MAX, NodeId

# How much each replica has counted, one way. A missing replica counts as 0.
Counts = dict[NodeId, int]


@dataclass(frozen=True)
class State:
    """Two counters that only grow."""

    up: Counts
    down: Counts


class PNCounter:
    def __init__(self, id: NodeId) -> None:
        self.id = id
        self.up: Counts = {}
        self.down: Counts = {}

    def increment(self, amount: int) -> None:
        add(self.up, self.id, amount)

    def decrement(self, amount: int) -> None:
        add(self.down, self.id, amount)

    def value(self) -> int:
        return sum(self.up.values()) - sum(self.down.values())

    def state(self) -> State:
        return State(dict(self.up), dict(self.down))

    def merge(self, state: State) -> None:
        keep_larger(self.up, state.up)
        keep_larger(self.down, state.down)


def add(counts: Counts, id: NodeId, amount: int) -> None:
    if not isinstance(amount, int) or not 0 <= amount <= AMOUNT_MAX:
        raise ValueError(f"Cannot count {amount}: expected a whole number")
    counts[id] = counts.get(id, 0) + amount


def keep_larger(mine: Counts, theirs: Counts) -> None:
    for node, count in theirs.items():
        mine[node] = max(mine.get(node, 0), count)
