import type { NodeId, Scenario } from "@/engine/mod.ts";
import type { Add, Command, Config, Get, GroupId, Put } from "./api.ts";
import { CONTROLLER, Controller, type Move } from "./controller.ts";
import { type GroupClass, GroupServer, SHUT_DOWN } from "./group_server.ts";
import { WORLD } from "./world.ts";

export const ARRIVED_WITHIN_MS = WORLD.deadlines.arrived.ms;
export const ANSWERED_WITHIN_MS = WORLD.deadlines.answered.ms;

/** A controller and its groups. */
export interface Cluster extends Scenario {
  readonly groups: readonly GroupId[];
  readonly firstConfig: Config;
  /** By group: the server that was created last. Read its group only with `callGuest`. */
  readonly lastSpawned: ReadonlyMap<GroupId, GroupServer>;
}

/** Creates a cluster in which the shards begin at these owners. */
export function createCluster(groups: readonly GroupId[], owners: readonly GroupId[]): Cluster {
  const firstConfig = { number: 0, owners };
  const lastSpawned = new Map<GroupId, GroupServer>();
  return {
    groups,
    firstConfig,
    lastSpawned,
    nodes: [CONTROLLER, ...groups],
    spawn(context, { Group }) {
      if (context.id === CONTROLLER) return new Controller(context, firstConfig);
      const server = new GroupServer(context, firstConfig, Group as GroupClass);
      lastSpawned.set(context.id, server);
      return server;
    },
    stepsMax: 0,
  };
}

/** Shard 0 begins at n2, and shard 1 at n3. */
export const TWO_GROUPS = createCluster(["n2", "n3"], ["n2", "n3"]);
/** Shard 0 begins at n2, shard 1 at n3, and shard 2 at n4. */
export const THREE_GROUPS = createCluster(["n2", "n3", "n4"], ["n2", "n3", "n4"]);

// ---- Scripts ----------------------------------------------------------------------------------

/** By shard: the key that scripts use. */
const KEYS = ["seats", "tickets", "snacks"];

const locate = (shard: number) => ({ shard, key: KEYS[shard] ?? `k${shard}` });

export function createGet(id: string, shard = 0): Get {
  return { id, op: "get", ...locate(shard) };
}

export function createPut(id: string, value: number, shard = 0): Put {
  return { id, op: "put", ...locate(shard), value };
}

export function createAdd(id: string, amount: number, shard = 0): Add {
  return { id, op: "add", ...locate(shard), amount };
}

/** Returns script lines in which clients send commands to a group. */
export function send(group: GroupId, ...commands: readonly Command[]): string {
  return commands.map((command) => writeCommandLine(group, command)).join("");
}

/** Like `send`, and gives the group time to answer. */
export function ask(group: GroupId, ...commands: readonly Command[]): string {
  return `${send(group, ...commands)}run 150ms\n`;
}

/** Like `ask`, where a script needs the answer to reach its state. */
export function complete(group: GroupId, command: Command): string {
  const expectation =
    `expect ${group} reply {"id": "${command.id}"} within ${ANSWERED_WITHIN_MS}ms`;
  return `${ask(group, command)}${expectation}\n`;
}

/** Like `send`, and waits without faults until the answers are due. */
export function demand(group: GroupId, ...commands: readonly Command[]): string {
  return `${send(group, ...commands)}settle ${ANSWERED_WITHIN_MS}ms\n`;
}

/** Returns a script line in which the controller publishes a configuration. */
export function publish(to: Move["to"]): string {
  return writeCommandLine(CONTROLLER, { op: "move", to } satisfies Move);
}

/** Like `publish`, and gives the shards as much time as most programs need. */
export function move(to: Move["to"]): string {
  return `${publish(to)}run 600ms\n`;
}

export function shutDown(group: GroupId): string {
  return writeCommandLine(group, SHUT_DOWN);
}

/** Returns script lines in which each of these groups gets a new leader. */
export function changeLeaders(...groups: readonly GroupId[]): string {
  return groups.map((group) => `crash ${group}\nrestart ${group}\n`).join("");
}

/** A script line that ends all faults, and waits until all shards must have arrived. */
export const AWAIT_SHARDS = `settle ${ARRIVED_WITHIN_MS}ms\n`;

function writeCommandLine(node: NodeId, body: object): string {
  return `command ${node} ${JSON.stringify(body)}\n`;
}
