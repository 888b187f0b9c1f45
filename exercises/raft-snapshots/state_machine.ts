import {
  type Command,
  type Context,
  copyData,
  type Data,
  type Exports,
  type Node,
  type NodeId,
  type Observation,
  type PlannedCommand,
  type Random,
  type Scenario,
  ScriptedPeer,
  withStandIns,
} from "@/engine/mod.ts";
import { createRaftNode } from "@/engine/raft/mod.ts";

/**
 * Beginning of the trace note for a restored snapshot. The index of the last included entry
 * follows. Programs cannot write a note that begins like this.
 */
const RESTORED_LABEL = "restores the state after entry ";

/** Returns the index of the last entry in the snapshot, if the observation shows a restore. */
export function readRestoredIndex(observation: Observation): number | undefined {
  if (observation.kind !== "note" || !observation.label.startsWith(RESTORED_LABEL)) return;
  return Number(observation.label.slice(RESTORED_LABEL.length));
}

/** The state machine's content: values by name. */
export type Variables = Readonly<Record<string, string>>;

/** Executes a command such as `x = 5`. Ignores entries without a command. */
export function executeCommand(variables: Variables, command: Data): Variables {
  const { body } = Object(command) as Partial<Command>;
  const [, name, value] = /^(\w+) = (.*)$/.exec(String(body ?? command)) ?? [];
  return name === undefined ? variables : { ...variables, [name]: value };
}

interface SnapshotContext extends Context {
  snapshot(): Data;
  restore(index: number, state: Data): void;
}

/** How far a state machine is ahead of its last snapshot. */
interface SnapshotLag {
  /** Number of commands applied since the node last took or restored a snapshot. */
  commandCount: number;
}

/** Adds an empty state machine to a node's context. */
export function withStateMachine(
  context: Context,
  lag: SnapshotLag = { commandCount: 0 },
): SnapshotContext {
  let state: Data = {};
  return Object.freeze({
    ...context,
    apply(index: number, command: Data) {
      context.apply(index, command);
      state = executeCommand(state as Variables, copyData(command));
      if (command !== null) lag.commandCount++;
    },
    snapshot() {
      lag.commandCount = 0;
      return copyData(state);
    },
    restore(index: number, restored: Data) {
      if (!Number.isSafeInteger(index) || index < 1) {
        throw new RangeError("Cannot restore: the first argument must be a whole number from 1");
      }
      state = copyData(restored, "state");
      lag.commandCount = 0;
      context.note(`${RESTORED_LABEL}${index}`, state);
    },
    note(label: string, data?: Data) {
      if (`${label}`.startsWith(RESTORED_LABEL)) {
        throw new TypeError(`Choose another label: "${label}"`);
      }
      context.note(label, data);
    },
  });
}

export const spawn = (
  context: Context,
  program: Exports,
  lag?: SnapshotLag,
): Node => createRaftNode(withStateMachine(context, lag), program);

/** A cluster whose nodes run the learner's program, except for some scripted peers. */
export interface Cluster extends Scenario {
  readonly scriptedPeers: readonly NodeId[];
  /** By id: the node that was created last. Read it only with `callGuest`. */
  readonly lastSpawned: ReadonlyMap<NodeId, Node>;
  /** By id: the lag of that node. */
  readonly lags: ReadonlyMap<NodeId, SnapshotLag>;
}

export function cluster(count: number, peers: readonly NodeId[] = []): Cluster {
  const lastSpawned = new Map<NodeId, Node>();
  const lags = new Map<NodeId, SnapshotLag>();
  const spawnWithLag: Scenario["spawn"] = (context, program) =>
    spawn(context, program, lags.get(context.id));
  const mixed = withStandIns(
    { spawn: spawnWithLag },
    peers,
    (context) => new ScriptedPeer(context),
  );
  return {
    lastSpawned,
    lags,
    scriptedPeers: peers,
    nodes: Array.from({ length: count }, (_, index) => `n${index + 1}`),
    spawn(context, program) {
      lags.set(context.id, { commandCount: 0 });
      const node = mixed.spawn(context, program);
      lastSpawned.set(context.id, node);
      return node;
    },
    stepsMax: 700,
  };
}

/** n1 runs the learner's program. n2 and n3 send what a script says. */
export const oneNodeScenario: Cluster = { ...cluster(3, ["n2", "n3"]), stepsMax: 100 };

/** Returns a command that sets one of three variables to this number, such as "x = 3". */
export function createAssignment(number: number): string {
  return `${"xyz"[number % 3]} = ${number}`;
}

/** Returns script lines in which a node gets several commands in a row, numbered from `first`. */
export function scriptCommands(node: NodeId, first: number, count: number): string {
  return Array.from(
    { length: count },
    (_, index) => `command ${node} "${createAssignment(first + index)}"\n`,
  ).join("");
}

/** Adds commands at random times to a scenario. */
export function withCommands(scenario: Cluster, count: number, commandsUntilMs: number): Cluster {
  const planCommand = (number: number, random: Random): PlannedCommand => ({
    atMs: random.between(0, commandsUntilMs),
    command: { id: `c${number}`, client: "client", body: createAssignment(number) as never },
  });
  return {
    ...scenario,
    stepsMax: 500,
    commands: (random) =>
      Array.from({ length: count }, (_, index) => planCommand(index + 1, random)),
  };
}
