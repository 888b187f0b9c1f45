from api import NodeId, Order

# Number of known events of each replica. A missing replica counts as 0.
Clock = dict[NodeId, int]


def create() -> Clock:
    return {}


def increment(clock: Clock, node: NodeId) -> Clock:
    """A replica writes a post, a comment or a like: one more event at node."""
    # TODO: return a new clock, with one more event at node.
    return clock


def merge(one: Clock, other: Clock) -> Clock:
    """A message arrives: the result includes all that either clock includes."""
    # TODO: for each replica in either clock, return the larger count.
    return one


def compare(one: Clock, other: Clock) -> Order:
    """Which event came first? Sometimes neither did."""
    # TODO: return "before", "after", "equal" or "concurrent".
    return "concurrent"
