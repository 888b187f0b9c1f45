/** One run: clients use the store while things go wrong, and then everything must recover. */
import { inspect } from "node:util";
import type { Command } from "../store/api.ts";
import { FakeCluster } from "./fake_cluster.ts";
import { OneCopy } from "./one_copy.ts";
import type { Plan } from "./plan.ts";
import { BrokenRule, type Event, type Simulator } from "./simulator.ts";
import { createCommand } from "./workload.ts";

const KEYS = ["x", "y"];
const RECOVERY_MS = 15_000;
/** Some right programs pile up retries in an outage, so a run this busy gets no more strikes. */
const BUSY_EVENTS = 8000;

export function play(sim: Simulator, plan: Plan): void {
  const cluster = new FakeCluster(sim, plan);
  const history = new OneCopy(sim);

  /** Like host/client.ts, sends a command to all nodes until one of them answers. */
  function ask(client: string, command: Command): void {
    history.onAsk(client, command);
    function attempt(): void {
      if (!history.open.has(command.id)) return;
      for (const to of cluster.nodes) cluster.send(client, to, ["command", client, command]);
      sim.after(200, attempt);
    }
    attempt();
  }
  function askAnything(client: string, number: number): void {
    const id = `app:${client}:${number}`; // As in host/client.ts: a place, a session, a number.
    if (!cluster.isCalm) ask(client, createCommand(id, sim.pick(KEYS), sim));
  }
  cluster.onAnswer = (from, answer) => {
    const { id, value } = answer as { id: string; value?: number };
    if (!history.open.has(id)) return;
    const [, client, number] = id.split(":");
    history.onAnswer(from, id, value);
    sim.after(sim.random() * plan.thinkMs, () => askAnything(client, Number(number) + 1));
  };
  function expectAnswers(): void {
    if (sim.run(RECOVERY_MS, () => history.open.size === 0)) return;
    const [[id, asking]] = history.open;
    const isAboutIt = ({ what, data }: Event): boolean =>
      !what.includes("a command") && inspect(data).includes(`'${id}'`);
    const how = `${id} still has no answer after ${RECOVERY_MS} ms.`;
    const events = [asking, sim.events.findLast(isAboutIt)!];
    throw new BrokenRule("Once the faults end, a majority answers.", how, events);
  }

  for (let client = 1; client <= plan.clientCount; client++) askAnything(`c${client}`, 1);
  for (let count = 0; count < plan.strikeCount; count++) {
    if (sim.events.length < BUSY_EVENTS) strike(cluster);
  }
  sim.run(700); // Time for an election after the last strike.
  cluster.isCalm = true;
  cluster.cut([sim.pick(cluster.nodes)]); // A majority must be enough.
  expectAnswers();
  cluster.cut([]);
  expectCatchUp(cluster);
  for (const id of cluster.nodes) cluster.crash(id, "", 1);
  for (const key of KEYS) ask(`c${key}`, { id: `app:c${key}:1`, op: "get", key });
  expectAnswers();
}

/** Waits for a moment, and then strikes the node that it belongs to. */
function strike(cluster: FakeCluster): void {
  const { sim, plan, nodes } = cluster;
  const { moment, kind } = sim.pick(plan.strikes);
  let isDone = false;
  function hit(node: string): void {
    isDone = true;
    const other = sim.pick(nodes.filter((id) => id !== node));
    if (kind === "crash") cluster.crash(node);
    if (kind === "crash all") nodes.forEach((id) => cluster.crash(id));
    if (kind === "cut off") cluster.cut([node]);
    if (kind === "split") cluster.cut([node, other]);
    if (kind === "cut one link") cluster.cut([node], [other]);
  }
  sim.run(sim.pick([0, 0, 20, 300]));
  sim.onEvent = ({ who, what }) => {
    if (!isDone && what.startsWith(moment) && nodes.includes(who)) hit(who);
  };
  if (!sim.run(sim.pick([300, 600, 1500]), () => isDone)) hit(sim.pick(nodes));
}

function expectCatchUp({ sim, nodes, running }: FakeCluster): void {
  const applied = (id: string) => running.get(id)?.replica?.appliedIndex ?? -1;
  const findLaggard = () => nodes.find((id) => applied(id) < Math.max(...nodes.map(applied)));
  if (sim.run(RECOVERY_MS, () => findLaggard() === undefined)) return;
  const node = findLaggard()!;
  const how = `${node} is still at entry ${applied(node)} after ${RECOVERY_MS} ms.`;
  const events = sim.events.filter(({ who }) => who === node).slice(-1);
  throw new BrokenRule("Once the faults end, every node catches up.", how, events);
}
