// hidden: truthlab-hidden-7f3a
import {
  type ClientCommand,
  type ClientContext,
  type Clients,
  type Moment,
  type NodeId,
  type Observation,
  type Plan,
  planSwarm,
  type Random,
} from "@/engine/mod.ts";
import type { Command } from "@/exercises/raft-kv/api.ts";
import { type Cluster, clusterOf } from "@/exercises/raft-kv/cluster.ts";
import {
  ELECTION_TIMEOUT_MS,
  HEARTBEAT_INTERVAL_MS,
  readSentMessage,
} from "@/exercises/raft-kv/raft.ts";
import { WORLD } from "@/exercises/raft-kv/world.ts";
import { inLateTerms } from "./in_late_terms.ts";

type Op = Command["op"];

/** Each run draws its operations from one of these lists. */
const MIXES: readonly (readonly Op[])[] = [
  ["add", "get"],
  ["add", "get", "get"],
  ["add", "add", "add", "get"],
  ["put", "get"],
  ["put", "put", "get"],
  ["put", "add", "get", "get"],
  ["put", "add", "add", "get"],
];

export const SWARM_PLAN: Plan = planSwarm(WORLD, {
  work: 160_000,
  setUp,
  createClients: (context) => new StoreClients(context, context.random.pick(MIXES)),
  warmUpMs: ELECTION_TIMEOUT_MS,
});

const { commands } = WORLD;

export const READERS_PLAN: Plan = planSwarm(
  { ...WORLD, outageMsMax: 2_000, commands: { ...commands, countMax: commands.backlogMax } },
  {
    name: "swarm of readers",
    work: 8_000,
    setUp,
    createClients: (context) => new StoreClients(context, ["get"]),
    warmUpMs: ELECTION_TIMEOUT_MS,
  },
);

function setUp(nodes: readonly NodeId[], random: Random): Cluster {
  const deadCount = random.chance(0.08) ? (nodes.length - 1) >> 1 : 0;
  const scenario = clusterOf(nodes, random.shuffle(nodes).slice(0, deadCount));
  return random.chance(0.2) ? inLateTerms(scenario) : scenario;
}

/** Time for which clients wait for a new leader or for an answer, before they go on. */
const PATIENCE_MS = 4 * ELECTION_TIMEOUT_MS;

/**
 * Clients that mostly find the nodes that act as leaders, retry open commands, and send late copies
 * of finished ones.
 */
class StoreClients implements Clients {
  readonly #context: ClientContext<Cluster>;
  readonly #ops: readonly Op[];
  readonly #aliveNodes: readonly NodeId[];
  readonly #keys: readonly string[];
  /** True if the numbers are positive and distinct, which makes counterexamples easy to read. */
  readonly #hasPlainNumbers: boolean;
  readonly #copyShare: number;
  /** Number of commands that each new leader gets. The others are saved for the next one. */
  readonly #commandsPerLeader: number;
  readonly #sent: Command[] = [];
  readonly #open = new Map<string, Command>();
  readonly #heartbeats = new Map<NodeId, { term: number; atMs: number }>();
  /** A late copy of a write. A read of its key follows its answer. */
  #copy: { readonly command: Command; isAnswered: boolean } | undefined;
  #commandsLeft: number;
  #leftForLeader = 0;
  #term = 0;
  #nowMs = 0;
  #lastSentMs = 0;

  constructor(context: ClientContext<Cluster>, ops: readonly Op[]) {
    const { scenario: { nodes, deadNodes }, random, values, commandCount } = context;
    this.#context = context;
    this.#ops = ops;
    this.#aliveNodes = nodes.filter((node) => !deadNodes.includes(node));
    const length = random.pick([1, 1, 1, 2, Math.ceil(commandCount / 4)]);
    this.#keys = Array.from({ length }, () => values.text(WORLD.values.key));
    this.#hasPlainNumbers = random.chance(0.6);
    this.#copyShare = random.pick([0, 0.05, 0.2]);
    const waitsForLeaders = commandCount <= commands.backlogMax && random.chance(0.6);
    this.#commandsPerLeader = waitsForLeaders ? random.between(1, 4) : Infinity;
    this.#commandsLeft = commandCount;
  }

  observe({ node, timeMs }: Moment, observation: Observation): void {
    this.#nowMs = timeMs;
    if (observation.kind === "reply") {
      this.#open.delete(observation.id);
      if (this.#copy?.command.id === observation.id) this.#copy.isAnswered = true;
    }
    const message = readSentMessage(observation);
    if (message?.type !== "AppendEntries") return;
    this.#heartbeats.set(node, { term: message.term, atMs: timeMs });
    if (message.term <= this.#term) return;
    this.#term = message.term;
    this.#leftForLeader = this.#commandsPerLeader;
  }

  /** Retries must get through when the backlog is full, so `next` keeps to its limit itself. */
  countOpen(): number {
    return 0;
  }

  next(): ClientCommand | undefined {
    const isWaiting = this.#leftForLeader <= 0 || this.#copy?.isAnswered === false;
    if (isWaiting && this.#nowMs - this.#lastSentMs < PATIENCE_MS) return undefined;
    this.#lastSentMs = this.#nowMs;
    this.#leftForLeader--;
    this.#commandsLeft--;
    const body = this.#chooseCommand();
    return { node: this.#chooseNode(body), body };
  }

  afterRecovery(): ClientCommand[] {
    const { random } = this.#context;
    const room = Math.min(
      commands.backlogMax - this.#open.size,
      commands.countMax - this.#sent.length,
    );
    const keys = this.#keys.slice(0, 2);
    const ops: Op[] = [...keys.map((): Op => "get"), ...random.shuffle(this.#ops).slice(0, 2)];
    const bodies = new Set([
      ...random.shuffle([...this.#open.values()]).slice(0, 3),
      ...this.#sent.length > 0 ? [this.#sent[0], random.pick(this.#sent)] : [],
      ...ops.slice(0, room).map((op, place) =>
        this.#create(op, keys[place] ?? random.pick(this.#keys))
      ),
    ]);
    return [...bodies].flatMap((body) => this.#aliveNodes.map((node) => ({ node, body })));
  }

  #chooseCommand(): Command {
    const { random } = this.#context;
    const copied = this.#copy?.command;
    this.#copy = undefined;
    const { size } = this.#open;
    if (size >= commands.backlogMax || (size > 0 && !copied && random.chance(0.2))) {
      return random.pick([...this.#open.values()]);
    }
    if (copied !== undefined) return this.#create("get", copied.key);
    // The last copy of a run is the one that has waited longest.
    const isLate = this.#commandsLeft === 1;
    if (this.#sent.length === 0 || !random.chance(isLate ? 0.6 : this.#copyShare)) {
      return this.#create(random.pick(this.#ops), random.pick(this.#keys));
    }
    const firstWrite = this.#sent.find(({ op }) => op !== "get");
    const command = (isLate ? firstWrite : undefined) ?? random.pick(this.#sent);
    if (command.op !== "get") this.#copy = { command, isAnswered: false };
    return command;
  }

  #create(op: Op, key: string): Command {
    const { values } = this.#context;
    const id = values.text(WORLD.values.id);
    const number = this.#hasPlainNumbers
      ? this.#sent.length + 1
      : values.number(WORLD.values.number);
    const command: Command = op === "get"
      ? { id, op, key }
      : op === "put"
      ? { id, op, key, value: number }
      : { id, op, key, amount: number };
    this.#sent.push(command);
    this.#open.set(id, command);
    return command;
  }

  /** Prefers the newest leader for a write, and the oldest one for a read. */
  #chooseNode({ op }: Command): NodeId {
    const { random, pickNode } = this.#context;
    const leaders = [...this.#heartbeats]
      .filter(([, { atMs }]) => this.#nowMs - atMs <= 1.1 * HEARTBEAT_INTERVAL_MS)
      .sort(([, one], [, other]) => one.term - other.term).map(([node]) => node);
    if (leaders.length === 0 || random.chance(0.15)) return pickNode(this.#aliveNodes);
    return random.chance(0.3) ? pickNode(leaders) : leaders.at(op === "get" ? 0 : -1)!;
  }
}
