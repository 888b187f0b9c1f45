from api import AMOUNT_MAX, NodeId

# How much each replica has counted.
State = dict[NodeId, int]


# TODO: this class has three mistakes. Run the checks to find them.
class GCounter:
    id: NodeId
    counts: State

    def __init__(self, id: NodeId) -> None:
        self.counts = {id: 0}

    def increment(self, amount: int) -> None:
        """Counts amount more at this replica."""
        check_amount(amount)
        self.counts[self.id] += amount

    def value(self) -> int:
        """The sum of all increments that this replica has seen."""
        return sum(self.counts.values())

    def state(self) -> State:
        """Everything this replica knows."""
        return dict(self.counts)

    def merge(self, state: State) -> None:
        """Adds everything that a state contains."""
        for node in self.counts:
            self.counts[node] = max(self.counts[node], state[node])


def check_amount(amount: int) -> None:
    """Rejects invalid amounts. This function is finished."""
    if not isinstance(amount, int) or not 0 <= amount <= AMOUNT_MAX:
        raise ValueError(f"Cannot count {amount}: expected a whole number")
