from typing import Protocol, TypeVar

# The name of a node: n1, n2, ... There may be any number of nodes.
NodeId = str

# Stands for a type that you choose.
StampT = TypeVar("StampT")


class Clock(Protocol[StampT]):
    """Your file has a class named LamportClock with these methods.

    Its constructor gets the node's name, and creates the clock of a node that
    has had no events.

    A timestamp may be any data: None, numbers, strings, tuples, lists, dicts,
    sets, and your own enums and dataclasses. It is copied when it is sent.
    """

    def tick(self) -> StampT:
        """Called for a local event. Returns the event's timestamp."""
        ...

    def send(self) -> StampT:
        """Called when the node sends a message.

        Returns the event's timestamp, which is sent along.
        """
        ...

    def receive(self, stamp: StampT) -> StampT:
        """Called when the node receives a message with this timestamp.

        Returns the timestamp of the receipt.
        """
        ...


# The same type, for a function that only takes timestamps.
ComparedT = TypeVar("ComparedT", contravariant=True)


class LamportClockProgram(Protocol[ComparedT]):
    """The function of your file. Write it at the top level, without self."""

    def compare(self, one: ComparedT, other: ComparedT) -> int:
        """Returns the order of two timestamps.

        The result is negative if the first timestamp comes first, positive if
        the second one does, and otherwise 0.
        """
        ...
