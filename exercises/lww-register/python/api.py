from typing import Protocol, TypeVar

# The name of a replica: n1, n2, ... New replicas may appear at any time.
NodeId = str

# Stands for a type that you choose.
StateT = TypeVar("StateT")


class Register(Protocol[StateT]):
    """A replica of a register: a single value that every replica can overwrite.

    Your file has a class named LWWRegister with these methods. Its constructor
    gets the replica's name.

    StateT may be any data: None, numbers, strings, tuples, lists, dicts, sets,
    and your own enums and dataclasses. It is copied when it is sent or saved.
    """

    def set(self, value: str, now: int) -> None:
        """Writes a value.

        now is the time on this replica's clock, in whole milliseconds above 0.
        The clock may be hours wrong, stand still, or jump back.
        """
        ...

    def delete(self, now: int) -> None:
        """Deletes the value. A delete is a write, too."""
        ...

    def get(self) -> str | None:
        """Returns the value that wins among all writes this replica has seen.

        Returns None if there are no writes, or if a delete wins.
        """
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
