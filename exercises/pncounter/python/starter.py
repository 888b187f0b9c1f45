from api import AMOUNT_MAX, NodeId

# How much each replica has counted.
State = dict[NodeId, int]


class PNCounter:
    """A correct grow-only counter. It cannot count down yet."""

    def __init__(self, id: NodeId) -> None:
        self.id = id
        self.counts: State = {}

    def increment(self, amount: int) -> None:
        check_amount(amount)
        self.counts[self.id] = self.counts.get(self.id, 0) + amount

    def decrement(self, amount: int) -> None:
        check_amount(amount)
        # TODO: subtracting amount from self.counts[self.id] works until the
        # next merge. Why?

    def value(self) -> int:
        return sum(self.counts.values())

    def state(self) -> State:
        return dict(self.counts)

    def merge(self, state: State) -> None:
        for node, count in state.items():
            self.counts[node] = max(self.counts.get(node, 0), count)


def check_amount(amount: int) -> None:
    """Rejects invalid amounts. This function is finished."""
    if not isinstance(amount, int) or not 0 <= amount <= AMOUNT_MAX:
        raise ValueError(f"Cannot count {amount}: expected a whole number")
