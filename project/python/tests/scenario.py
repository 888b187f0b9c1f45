"""One run: clients use the store while things go wrong, and then everything must recover."""

import pickle

from store.api import Command, Get

from .fake_cluster import FakeCluster
from .one_copy import OneCopy
from .plan import Plan
from .simulator import BrokenRule, Event, Simulator
from .workload import create_command

KEYS = ["x", "y"]
RECOVERY_MS = 15_000
# Some right programs pile up retries in an outage, so a run this busy gets no more strikes.
BUSY_EVENTS = 8000


class Scenario:
    def __init__(self, sim: Simulator, plan: Plan) -> None:
        self.sim, self.plan, self.history = sim, plan, OneCopy(sim)
        self.cluster = FakeCluster(sim, plan, self.on_answer)

    def play(self) -> None:
        sim, cluster = self.sim, self.cluster
        for client in range(1, self.plan.client_count + 1):
            self.ask_anything(f"c{client}", 1)
        for _ in range(self.plan.strike_count):
            if len(sim.events) < BUSY_EVENTS:
                self.strike(*sim.dice.choice(self.plan.strikes))
        sim.run(700)  # Time for an election after the last strike.
        cluster.is_calm = True
        cluster.cut([sim.dice.choice(cluster.nodes)])  # A majority must be enough.
        self.expect_answers()
        cluster.cut([])
        self.expect_catch_up()
        for id in cluster.nodes:
            cluster.crash(id, down_ms=1)
        for key in KEYS:
            self.ask(f"c{key}", Get(f"app:c{key}:1", key))
        self.expect_answers()

    def ask(self, client: str, command: Command) -> None:
        """Like host/client.py, sends a command to all nodes until one of them answers."""
        packet = pickle.dumps(("command", client, command))

        def attempt() -> None:
            if command.id in self.history.open:
                for to in self.cluster.nodes:
                    self.cluster.send(client, to, packet)
                self.sim.after(200, attempt)

        self.history.on_ask(client, command)
        attempt()

    def ask_anything(self, client: str, number: int) -> None:
        id = f"app:{client}:{number}"  # As in host/client.py: a place, a session, a number.
        if not self.cluster.is_calm:
            self.ask(
                client,
                create_command(id, self.sim.dice.choice(KEYS), self.sim.dice),
            )

    def on_answer(self, sender: str, id: str, value: int | None) -> None:
        if id in self.history.open:
            self.history.on_answer(sender, id, value)
            _, client, number = id.split(":")
            think_ms = self.sim.dice.random() * self.plan.think_ms
            self.sim.after(think_ms, lambda: self.ask_anything(client, int(number) + 1))

    def strike(self, moment: str, kind: str) -> None:
        """Waits for a moment, and then strikes the node that it belongs to."""
        sim, cluster, victims = self.sim, self.cluster, list[str]()

        def hit(node: str) -> None:
            victims.append(node)
            other = sim.dice.choice([id for id in cluster.nodes if id != node])
            if kind.startswith("crash"):
                for id in cluster.nodes if kind == "crash all" else [node]:
                    cluster.crash(id)
            elif kind == "cut one link":
                cluster.cut([node], [other])
            else:
                cluster.cut([node, other] if kind == "split" else [node])

        def on_event(event: Event) -> None:
            if not victims and event.what.startswith(moment) and event.who in cluster.nodes:
                hit(event.who)

        sim.run(sim.dice.choice([0, 0, 20, 300]))
        sim.on_event = on_event
        if not sim.run(sim.dice.choice([300, 600, 1500]), lambda: len(victims) > 0):
            hit(sim.dice.choice(cluster.nodes))

    def expect_answers(self) -> None:
        if not self.sim.run(RECOVERY_MS, lambda: not self.history.open):
            id, asking = next(iter(self.history.open.items()))
            events = (each for each in reversed(self.sim.events) if "a command" not in each.what)
            latest = next((each for each in events if repr(id) in repr(each.data)), asking)
            how = f"{id} still has no answer after {RECOVERY_MS} ms."
            raise BrokenRule("Once the faults end, a majority answers.", how, [asking, latest])

    def expect_catch_up(self) -> None:
        replicas = self.cluster.replicas

        def is_level() -> bool:
            return len({replica.applied_index for replica in replicas.values()}) == 1

        if not self.sim.run(RECOVERY_MS, is_level):
            index, node = min((replica.applied_index, id) for id, replica in replicas.items())
            how = f"{node} is still at entry {index} after {RECOVERY_MS} ms."
            events = [each for each in self.sim.events if each.who == node][-1:]
            raise BrokenRule("Once the faults end, every node catches up.", how, events)
