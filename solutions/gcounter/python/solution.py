# hidden: truthlab-hidden-7f3a
from api import AMOUNT_MAX, NodeId

# How much each replica has counted. A replica that is missing counts as 0.
State = dict[NodeId, int]


class GCounter:
    def __init__(self, id: NodeId) -> None:
        self.id = id
        self.counts: State = {}

    def increment(self, amount: int) -> None:
        if not isinstance(amount, int) or not 0 <= amount <= AMOUNT_MAX:
            raise ValueError(f"Cannot count {amount}: expected a whole number")
        self.counts[self.id] = self.counts.get(self.id, 0) + amount

    def value(self) -> int:
        return sum(self.counts.values())

    def state(self) -> State:
        return dict(self.counts)

    def merge(self, state: State) -> None:
        for node, count in state.items():
            self.counts[node] = max(self.counts.get(node, 0), count)
