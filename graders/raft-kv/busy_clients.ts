// hidden: truthlab-hidden-7f3a
/**
 * Plans with more commands than may be open at once. They are walks, since a script cannot wait for
 * the answers of a slow store.
 */
import { type Plan, planWalks, runScript, type Scenario, type World } from "@/engine/mod.ts";
import type { Command } from "@/exercises/raft-kv/api.ts";
import {
  ANSWERED_WITHIN_MS,
  cluster,
  createAdd,
  createGet,
  elect,
  RETRY_AFTER_FAULTS_MS,
  scriptCommand,
  scriptRecovery,
} from "@/exercises/raft-kv/cluster.ts";
import { WORLD } from "@/exercises/raft-kv/world.ts";

const { countMax, backlogMax } = WORLD.commands;
const THREE_NODES = cluster(3);
const SLOW_NETWORK: Scenario = { ...THREE_NODES, faults: { delayMs: [25, 25] } };

/** Time between the commands of a stream: less than a round trip on the slow network. */
const GAP_MS = 20;

export const LONGEST_PLAN: Plan = planRun("the first of all commands arrives again", (clients) => {
  const writes = createCommands(countMax - 1, createAdd);
  clients.sendInTurn([...writes, writes[0], createGet("z")]);
  clients.recover(writes.at(-1)!, createGet("z"));
});

export const BUSY_PLANS: readonly Plan[] = [
  planRun("writes keep arriving", (clients) => clients.sendAmong(createAdd), SLOW_NETWORK),
  planRun("reads keep arriving", (clients) => clients.sendAmong(createGet), SLOW_NETWORK),
  // A store may number its rounds of confirmations.
  planRun("three hundred reads", (clients) => {
    clients.sendInTurn(createCommands(300, createGet));
    clients.recover(createGet("a"));
  }),
];

function planRun(name: string, play: (clients: Clients) => void, scenario: Scenario = THREE_NODES) {
  return planWalks(name, { ...scenario, walk: (world) => play(new Clients(world)) }, 1);
}

function createCommands(length: number, create: (id: string) => Command): Command[] {
  return Array.from({ length }, (_, index) => create(`c${index + 1}`));
}

/** Clients of the leader n1, which keep to the world's backlog. */
class Clients {
  readonly #world: World;
  /** By id, with the most recently sent command last. */
  readonly #open = new Map<string, Command>();

  constructor(world: World) {
    this.#world = world;
    world.watchReplies((id) => this.#open.delete(id));
    runScript(world, elect("n1", "n2", "n3"));
  }

  /** Sends commands as fast as the store answers them. Leaves room for two more. */
  sendInTurn(commands: readonly Command[]): void {
    const hasRoom = () => this.#open.size < backlogMax - 2;
    for (const command of commands) {
      for (let ms = 0; ms < ANSWERED_WITHIN_MS && !hasRoom(); ms += GAP_MS) {
        runScript(this.#world, `run ${GAP_MS}ms`);
      }
      if (!hasRoom()) return;
      this.#send(command);
      runScript(this.#world, "await n1\nexchange n1 n2 n3");
    }
  }

  /** Ends the run with commands that must be answered in time. */
  recover(...commands: readonly Command[]): void {
    runScript(this.#world, scriptRecovery(THREE_NODES.nodes, ...commands));
  }

  /** Sends a write and a read, and then a stream. While the backlog is full, clients retry. */
  sendAmong(create: (id: string) => Command): void {
    runScript(this.#world, `settle ${RETRY_AFTER_FAULTS_MS}ms`);
    const first = [createAdd("a"), createGet("b")];
    for (const command of first) this.#send(command, THREE_NODES.nodes);
    for (const command of createCommands(ANSWERED_WITHIN_MS / GAP_MS, create)) {
      if (!first.some(({ id }) => this.#open.has(id))) return;
      const [oldest] = this.#open.values();
      this.#send(this.#open.size < backlogMax ? command : oldest);
      runScript(this.#world, `settle ${GAP_MS}ms`);
    }
  }

  #send(command: Command, nodes: Scenario["nodes"] = ["n1"]): void {
    this.#open.delete(command.id);
    this.#open.set(command.id, command);
    runScript(this.#world, nodes.map((node) => scriptCommand(node, command)).join(""));
  }
}
