# hidden: truthlab-hidden-7f3a
from api import NodeId, Order

# How many events of each replica are known. A missing replica counts as 0.
Clock = dict[NodeId, int]


def create() -> Clock:
    return {}


def increment(clock: Clock, node: NodeId) -> Clock:
    return clock | {node: clock.get(node, 0) + 1}


def merge(one: Clock, other: Clock) -> Clock:
    merged = dict(one)
    for node, count in other.items():
        merged[node] = max(merged.get(node, 0), count)
    return merged


def compare(one: Clock, other: Clock) -> Order:
    is_ahead = is_behind = False
    for node in one.keys() | other.keys():
        difference = one.get(node, 0) - other.get(node, 0)
        if difference > 0:
            is_ahead = True
        if difference < 0:
            is_behind = True
    if is_ahead and is_behind:
        return "concurrent"
    if is_ahead:
        return "after"
    return "before" if is_behind else "equal"
