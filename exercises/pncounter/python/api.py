from typing import Protocol, TypeVar

# The name of a replica: n1, n2, ... New replicas may appear at any time.
NodeId = str

# The largest amount that a counter accepts.
AMOUNT_MAX = 2**53 - 1

# Stands for a type that you choose.
StateT = TypeVar("StateT")


class GrowOnlyCounter(Protocol[StateT]):
    """The counter from the previous exercise, which you may build on."""

    def increment(self, amount: int) -> None: ...

    def value(self) -> int: ...

    def state(self) -> StateT: ...

    def merge(self, state: StateT) -> None: ...


class TwoWayCounter(Protocol[StateT]):
    """A replica of a counter that goes up and down.

    Your file has a class named PNCounter with these methods. Its constructor
    gets the replica's name.

    StateT may be any data: None, numbers, strings, tuples, lists, dicts, sets,
    and your own enums and dataclasses. It is copied when it is sent or saved.
    """

    def increment(self, amount: int) -> None:
        """Increments the counter by amount.

        Raises ValueError, without changing anything, if amount is negative, a
        fraction, NaN, infinite or above AMOUNT_MAX.
        """
        ...

    def decrement(self, amount: int) -> None:
        """Decrements the counter by amount. The result may be negative.

        Raises ValueError like increment.
        """
        ...

    def value(self) -> int:
        """Returns the increments this replica has seen minus the decrements."""
        ...

    def state(self) -> StateT:
        """Returns everything that this replica knows.

        The result is saved, and sent to other replicas.
        """
        ...

    def merge(self, state: StateT) -> None:
        """Merges the state of another replica, or of this one before a crash.

        Does not change state.
        """
        ...
