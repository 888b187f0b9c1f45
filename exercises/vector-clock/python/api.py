from typing import Literal, Protocol, TypeVar

# The name of a replica: n1, n2, ... New replicas may appear at any time.
NodeId = str

# The order of two events. "before" means that the first event happened before
# the second one, so it could have influenced it.
Order = Literal["before", "after", "equal", "concurrent"]

# Stands for a type that you choose.
ClockT = TypeVar("ClockT")


class VectorClockProgram(Protocol[ClockT]):
    """The functions of your file. Write them at the top level, without self.

    A clock may be any data: None, numbers, strings, tuples, lists, dicts, sets,
    and your own enums and dataclasses. It is copied when it is sent.
    """

    def create(self) -> ClockT:
        """Returns the clock of a replica that has seen no events."""
        ...

    def increment(self, clock: ClockT, node: NodeId) -> ClockT:
        """Returns the clock after one more event at node.

        Does not change its argument.
        """
        ...

    def merge(self, one: ClockT, other: ClockT) -> ClockT:
        """Returns a clock with all events of both clocks, and no others."""
        ...

    def compare(self, one: ClockT, other: ClockT) -> Order:
        """Returns the order of two events, given their clocks."""
        ...
