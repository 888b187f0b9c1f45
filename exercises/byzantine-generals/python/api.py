from collections.abc import Callable
from typing import Literal, Protocol

# The name of a general: n1 is the commander, and all others are lieutenants.
NodeId = str

# The two things that a general can say.
Order = Literal["attack", "retreat"]

# Carries out an order. Call it only once.
Obey = Callable[[Order], None]


class Context(Protocol):
    """Everything that a lieutenant can use."""

    id: NodeId
    # The other generals, always in the same order. The commander comes first.
    peers: list[NodeId]

    def send(self, to: NodeId, order: Order) -> None:
        """Sends an order to another general. It takes less than 50 ms."""
        ...

    def set_timer(self, name: str, delay_ms: float) -> None:
        """Calls on_timer(name) after delay_ms.

        Setting a timer with the same name again replaces it.
        """
        ...

    def clear_timer(self, name: str) -> None: ...

    def now(self) -> float:
        """Returns the time since the start, in milliseconds.

        It is the same for all generals.
        """
        ...

    def random(self) -> float:
        """Returns a random number from 0 up to, but not including, 1."""
        ...

    def note(self, label: str, data: object = None) -> None:
        """Adds a line to the trace, for you to read."""
        ...


class LieutenantNode(Protocol):
    """Your file has a class named Lieutenant with these methods.

    Its constructor gets the context and obey, a function of the type Obey. You
    may leave out on_start and on_timer.
    """

    def on_start(self) -> None: ...

    def on_message(self, sender: NodeId, order: Order) -> None: ...

    def on_timer(self, name: str) -> None: ...
