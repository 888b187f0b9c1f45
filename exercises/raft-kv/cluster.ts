import {
  type Command as EngineCommand,
  type Context,
  copyData,
  type Data,
  markProvided,
  type Node,
  type NodeId,
  type PlannedCommand,
  type Random,
  type Scenario,
  withStandIns,
} from "@/engine/mod.ts";
import type { Command, Context as StoreContext, StoreNode } from "./api.ts";
import { belongsToRaft, ELECTION_TIMER, HEARTBEAT_TIMER, MESSAGE_TYPES, Raft } from "./raft.ts";
import { WORLD } from "./world.ts";

type StoreClass = new (context: StoreContext) => StoreNode<Data, Data>;

export const WRAPPER = {
  field: "store",
  timers: [ELECTION_TIMER, HEARTBEAT_TIMER],
  keys: ["Raft"],
  types: MESSAGE_TYPES,
};

/** A node of the cluster, which runs Raft and the learner's store. */
class Server extends Raft implements Node {
  readonly store: StoreNode<Data, Data>;

  constructor(context: Context, Store: StoreClass) {
    super(context);
    markProvided(this, WRAPPER);
    this.store = new Store(createStoreContext(context, this));
  }

  onStart(): void {
    this.start();
    this.store.onStart?.();
  }

  onCommand({ body }: EngineCommand): void {
    this.store.onCommand(body);
  }

  onMessage(from: NodeId, message: Data): void {
    if (!this.handleMessage(from, message)) this.store.onMessage?.(from, message);
  }

  onTimer(name: string): void {
    if (!this.handleTimer(name)) this.store.onTimer?.(name);
  }

  protected apply(entry: Data, term: number): void {
    this.store.onApply(entry, term);
  }
}

function createStoreContext(context: Context, raft: Raft): StoreContext {
  const { id, peers, reply, clearTimer, now, random, note } = context;
  return Object.freeze<StoreContext>({
    id,
    peers,
    term: () => raft.term,
    isLeader: () => raft.role === "leader",
    append: (entry) => raft.append(entry),
    send(to, message) {
      const copy = copyData(message, "message");
      if (belongsToRaft(copy)) throw new TypeError("Messages of this type belong to Raft");
      context.send(to, copy);
    },
    reply: (id, value) => reply(id, value),
    setTimer(name, delayMs) {
      if (belongsToRaft(name)) throw new TypeError(`Choose another name than "${name}"`);
      context.setTimer(name, delayMs);
    },
    clearTimer(name) {
      if (!belongsToRaft(name)) clearTimer(name);
    },
    now,
    random,
    note,
  });
}

const spawn: Scenario["spawn"] = (context, { Store }) => new Server(context, Store as StoreClass);

/** A cluster in which some nodes may be dead from the start. */
export interface Cluster extends Scenario {
  readonly deadNodes: readonly NodeId[];
  /** Nodes that are dead from their first crash on. Default: none. */
  readonly fragileNodes?: readonly NodeId[];
}

export function cluster(count: number, dead: readonly NodeId[] = []): Cluster {
  return clusterOf(Array.from({ length: count }, (_, index) => `n${index + 1}`), dead);
}

export function clusterOf(nodes: readonly NodeId[], dead: readonly NodeId[]): Cluster {
  return withStandIns({ deadNodes: dead, nodes, spawn, stepsMax: 600 }, dead);
}

// ---- Scripts ----------------------------------------------------------------------------------

/** Returns a script line in which a client sends a command to a node. */
export function scriptCommand(node: NodeId, command: Command): string {
  return `command ${node} ${JSON.stringify(command)}\n`;
}

export const createAdd = (id: string, amount = 1): Command => ({
  id,
  op: "add",
  key: "likes",
  amount,
});
export const createGet = (id: string, key = "likes"): Command => ({ id, op: "get", key });
export const createPut = (id: string, value: number): Command => ({
  id,
  op: "put",
  key: "seats",
  value,
});

/**
 * Returns script lines in which a node becomes the leader, and its followers learn which entries
 * are committed.
 */
export function elect(leader: NodeId, ...followers: readonly NodeId[]): string {
  const exchangeAll = `exchange ${leader} ${followers.join(" ")}\n`;
  return `timeout ${leader} raft:election\n${exchangeAll}${heartbeat(leader)}${exchangeAll}`;
}

/** Returns a script line in which a leader sends AppendEntries to all nodes. */
export function heartbeat(leader: NodeId): string {
  return `timeout ${leader} raft:heartbeat\n`;
}

/**
 * Returns the last lines of a script: all faults end, and clients send these commands to every node
 * again.
 */
export function scriptRecovery(nodes: readonly NodeId[], ...commands: readonly Command[]): string {
  const commandLines = commands.flatMap((command) =>
    nodes.map((node) => scriptCommand(node, command))
  )
    .join("");
  return `settle ${RETRY_AFTER_FAULTS_MS}ms\n${commandLines}settle ${ANSWERED_WITHIN_MS}ms\n`;
}

// ---- Random commands --------------------------------------------------------------------------

/**
 * Time from the end of all faults until clients repeat their commands. By then, there is nearly
 * always a leader.
 */
export const RETRY_AFTER_FAULTS_MS = 3_000;
/** Time in which the store must answer the repeated commands. */
export const ANSWERED_WITHIN_MS = WORLD.deadlines.answered.ms;

interface Workload {
  readonly commandCount: number;
  readonly commandsUntilMs: number;
  /** True if clients send every command again after all faults have ended. */
  readonly isHealed?: boolean;
  readonly draw?: (random: Random, id: string) => Command;
}

/**
 * Draws a random command. Clients never set `likes`, they only add 1 to it, so its value shows how
 * many adds took effect.
 */
export function drawCommand(random: Random, id: string): Command {
  const kind = random.between(0, 5);
  if (kind < 2) return createGet(id);
  if (kind < 4) return createAdd(id);
  return kind === 4 ? createPut(id, random.between(1, 99)) : createGet(id, "seats");
}

/**
 * Adds clients to a scenario. They send each command four times to random nodes, as if they got no
 * answers.
 */
export function withClients(
  scenario: Cluster,
  { commandCount, commandsUntilMs: endMs, isHealed = false, draw = drawCommand }: Workload,
): Cluster {
  const { nodes } = scenario;
  return {
    ...scenario,
    settleMs: isHealed ? RETRY_AFTER_FAULTS_MS + ANSWERED_WITHIN_MS : 0,
    commands: (random) =>
      Array.from({ length: commandCount }, (_, number) => {
        const body = draw(random, `c${number + 1}`) as never;
        const planAttempt = (atMs: number, node: NodeId, attempt: number): PlannedCommand => ({
          atMs,
          node,
          command: { id: `c${number + 1}.${attempt}`, client: "client", body },
        });
        const startMs = random.between(300, endMs);
        const attempts = [0, 50, 200, 600].map((afterMs, attempt) =>
          planAttempt(startMs + afterMs, random.pick(nodes), attempt + 1)
        );
        const attemptsAfterHealing = nodes.map((node, index) => ({
          ...planAttempt(RETRY_AFTER_FAULTS_MS, node, 11 + index),
          isAfterHealing: true,
        }));
        return isHealed ? [...attempts, ...attemptsAfterHealing] : attempts;
      }).flat(),
  };
}
