"""Your real host, store and Raft, several times in one process, and the network between them."""

import pickle
from collections.abc import Callable
from functools import lru_cache

from host.machine import Machine
from host.replica import Replica

from .fake_system import FakeSystem
from .plan import Plan
from .raft_rules import RaftRules
from .simulator import Simulator

NAMES = {"store": "a store message", "command": "a command", "answer": "an answer"}
# The tests never change a message, so equal packets can share one copy. A node gets its own.
peek = lru_cache(pickle.loads)


class FakeCluster:
    def __init__(self, sim: Simulator, plan: Plan, on_answer: Callable[..., None]) -> None:
        self.sim, self.plan, self._on_answer = sim, plan, on_answer
        self.nodes = ["n1", "n2", "n3", "n4", "n5"][: plan.node_count]
        # Each node's files, by path: the content, and how many bytes have reached the disk.
        self.folders: dict[str, dict[str, tuple[bytes, int]]] = {id: {} for id in self.nodes}
        self.replicas: dict[str, Replica] = {}
        self.is_calm = False
        self._systems: dict[str, FakeSystem] = {}
        self._rules = RaftRules(sim, plan.node_count)
        self._cut_links: list[set[str]] = []
        for id in self.nodes:
            self._start(id)

    def happens(self, fault: str) -> bool:
        return not self.is_calm and self.sim.dice.random() < self.plan.chances[fault]

    def crash(self, id: str, moment: str = "", down_ms: int = 0) -> None:
        """The node loses its memory, and some of the bytes that it wrote since its last fsync."""
        if not self._systems[id].is_up:
            return
        self._systems[id].is_up = False
        for path, (content, synced) in self.folders[id].items():
            kept = self.sim.dice.randint(synced, len(content))
            self.folders[id][path] = content[:kept], kept
        down_ms = down_ms or self.sim.dice.choice(self.plan.down_ms)
        self.sim.after(down_ms, lambda: self._start(id))
        self.sim.log(id, f"crashes{moment}, and is down for {down_ms} ms")

    def cut(self, some: list[str], others: list[str] | None = None) -> None:
        """Cuts the links between two groups of nodes, and mends all others."""
        others = others or [id for id in self.nodes if id not in some]
        self._cut_links = [{one, other} for one in some for other in others]
        what = f"now separates {','.join(some)} from {','.join(others)}"
        self.sim.log("network", what if some else "heals")

    def send(self, sender: str, to: str, packet: bytes) -> None:
        sim = self.sim
        channel, _, message = peek(packet)
        name = NAMES.get(channel, type(message).__name__)
        sending = sim.log(sender, f"sends {name} to {to}", message)
        if channel == "raft":
            self._rules.on_send(sender, to, message)

        def deliver() -> None:
            if channel == "answer":
                self._on_answer(sender, *message)
            elif {sender, to} in self._cut_links:
                # Like TCP, try again later. So old messages can arrive when a link is back.
                if self.happens("resend"):
                    sim.after(200, deliver, sending)
            elif self._systems[to].is_up:
                sim.cause = sim.log(to, f"gets {name} from {sender}", message)
                if channel == "raft":
                    self._rules.on_arrival(to, message)
                self.replicas[to].receive(*pickle.loads(packet))

        is_sent = not self.happens("loss")
        while is_sent:
            delay_ms_max = sim.dice.choice([100, 100, 300, 2000]) if self.happens("delay") else 10
            sim.after(1 + sim.dice.random() * delay_ms_max, deliver, sending)
            is_sent = self.happens("duplicate")

    def _start(self, id: str) -> None:
        system = self._systems[id] = FakeSystem(id, self)
        self.sim.log(id, "starts")
        self.replicas[id] = Replica(
            Machine(system), lambda *entry: system.is_up and self._rules.on_apply(id, *entry)
        )
