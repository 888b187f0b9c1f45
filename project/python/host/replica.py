"""Puts the store on top of Raft: `append` becomes a command, and `apply` becomes `on_apply`."""

import asyncio
import pickle
from base64 import b64decode, b64encode
from typing import Any
from uuid import uuid4

from raft.api import Command, State

from .machine import Context, Machine
from .programs import call, create_raft, find_raft_type, load_class

TERM_KEY = "host:term"
# Some Rafts send snapshots all the time, so only jumps of this many entries are printed.
JUMP_ENTRIES_MIN = 10


class Replica:
    def __init__(self, machine: Machine) -> None:
        self.machine = machine
        self.term: int = machine.disk.load(TERM_KEY) or 0
        self.is_leader = False
        # The applied commands' bodies. The store can't export its state, so this is the snapshot.
        self.history: list[str] = []
        self._applied_term = 0
        # Id of the None entry with which this node began to lead its term.
        self._first_entry_id: str | None = None
        self.store = load_class("store", "Store")(StoreContext(self))
        self.raft = create_raft(RaftContext(self))
        call(self.store, "on_start")
        call(self.raft, "on_start")

    def say(self, text: str) -> None:
        print(self.machine.network.id, text)

    def observe(self, message_type: str, term: int) -> None:
        """Learns Raft's term and role from a message that it sends, as no method tells us.

        That is early enough: a node can't help to elect a new leader without sending one.
        """
        if term > self.term:
            self.term = term
            self.is_leader = False
            self._first_entry_id = None
            self.machine.disk.write(TERM_KEY, term)
            self.machine.disk.sync()
        is_from_leader = message_type in ("AppendEntries", "InstallSnapshot")
        if is_from_leader and term == self.term and self._first_entry_id is None:
            self._first_entry_id = self.propose(None)

    def propose(self, entry: object) -> str:
        """Hands an entry to Raft, as if a client had sent it. Returns the id of that command."""
        id = uuid4().hex
        body = f"{id} {self.term} {b64encode(pickle.dumps(entry)).decode()}"
        # Raft and the store expect each handler to end before the next one begins.
        loop = asyncio.get_running_loop()
        loop.call_soon(lambda: self.raft.on_command(Command(id, "store", body)))
        return id

    def apply(self, body: str) -> None:
        self.history.append(body)
        id, term, entry = body.split()
        # A replaced leader has forwarded this entry. The store expects it to be lost.
        if int(term) < self._applied_term:
            return
        self._applied_term = int(term)
        asyncio.get_running_loop().call_soon(self._deliver, id, int(term), b64decode(entry))

    def _deliver(self, id: str, term: int, entry: bytes) -> None:
        # Once its first entry is applied, a leader's store has all writes of earlier terms.
        if id == self._first_entry_id:
            self.is_leader = True
            self.say(f"leads term {term}")
        self.store.on_apply(pickle.loads(entry), term)


class RaftContext(Context):
    def __init__(self, replica: Replica) -> None:
        super().__init__(replica.machine, "raft", lambda name: call(replica.raft, "on_timer", name))
        self._replica = replica

    def send(self, to: str, message: Any) -> None:
        if message_type := find_raft_type(message):
            self._replica.observe(message_type, message.term)
        super().send(to, message)

    def apply(self, index: int, command: Any) -> None:
        """Raft may apply a whole command, only its body, or a None of its own."""
        if command is not None:
            self._replica.apply(getattr(command, "body", command))

    def snapshot(self) -> State:
        return {"history": "\n".join(self._replica.history)}

    def restore(self, index: int, state: State) -> None:
        """Applies the entries of a snapshot that this node lacks."""
        missing = state["history"].splitlines()[len(self._replica.history) :]
        if len(missing) >= JUMP_ENTRIES_MIN:
            self._replica.say(f"gets {len(missing)} entries from a snapshot")
        for body in missing:
            self._replica.apply(body)

    def reply(self, id: str, result: object) -> None:
        """Does nothing, since the store answers the clients."""


class StoreContext(Context):
    def __init__(self, replica: Replica) -> None:
        machine = replica.machine
        super().__init__(machine, "store", lambda name: call(replica.store, "on_timer", name))
        self._replica = replica

    def term(self) -> int:
        return self._replica.term

    def is_leader(self) -> bool:
        return self._replica.is_leader

    def append(self, entry: object) -> None:
        if self._replica.is_leader:
            self._replica.propose(entry)

    def reply(self, id: str, value: int | None = None) -> None:
        """A command's id begins with the node at which its client waits."""
        self._machine.send(id.split(":")[0], "answer", (id, value))
