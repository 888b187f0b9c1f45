import type { NodeId, Scenario } from "@/engine/mod.ts";
import type { Command } from "./api.ts";
import { type ServerClass, ServerHost } from "./server_host.ts";
import { createFirstRecord, VIEW_SERVICE_ID, ViewService } from "./view_service.ts";
import { WORLD } from "./world.ts";

export const RECOVERED_WITHIN_MS = WORLD.deadlines.recovered.ms;
export const ANSWERED_WITHIN_MS = WORLD.deadlines.answered.ms;

interface ClusterOptions {
  /** Number of views that come and go unseen after the first. Default: 0. */
  readonly skippedViews?: number;
}

/** Returns a scenario with the view service and this many servers: n2, n3 and so on. */
export function cluster(serverCount: number, options?: ClusterOptions): Scenario {
  return clusterOf(Array.from({ length: serverCount + 1 }, (_, index) => `n${index + 1}`), options);
}

/** Returns a scenario with these nodes. The first one is the view service. */
export function clusterOf(
  nodes: readonly NodeId[],
  { skippedViews }: ClusterOptions = {},
): Scenario {
  const { view } = createFirstRecord(nodes.slice(1));
  return {
    nodes,
    spawn: (context, { Server }) =>
      context.id === VIEW_SERVICE_ID
        ? new ViewService(context, skippedViews)
        : new ServerHost(context, Server as ServerClass, view),
    stepsMax: 600,
  };
}

// ---- Lines of scripts -------------------------------------------------------------------------

/** Lets the servers recover from all faults. */
export const RECOVER = `settle ${RECOVERED_WITHIN_MS}ms`;
/** Gives the servers all the time that they may take to answer. */
export const AWAIT_ANSWERS = `settle ${ANSWERED_WITHIN_MS}ms`;

/** Lets a slow design take the time that the task gives it for a new view and an answer. */
const IN_TIME = `within ${RECOVERED_WITHIN_MS + ANSWERED_WITHIN_MS}ms`;

/** Waits until the backup can take over. */
export const AWAIT_ACKNOWLEDGMENT = `expect n1 save {"value": {"isAcknowledged": true}} ${IN_TIME}`;

/** The first lines of most scripts: both servers have a confirmed write. */
export const FIRST_WRITE = `run 500ms
  ${append("n2", "c1", "+1")}
  run 500ms
  expect any reply {"id": "c1"} ${IN_TIME}
  ${AWAIT_ACKNOWLEDGMENT}`;

/** Returns a line which says that the view service has just made a server the primary. */
export function expectPrimary(server: NodeId): string {
  return `expect n1 save {"value": {"view": {"primary": "${server}"}}} ${IN_TIME}`;
}

/** Returns lines in which a primary crashes, and its backup has time to take over. */
export function failOver(primary: NodeId, backup: NodeId): string {
  return `${AWAIT_ACKNOWLEDGMENT}\ncrash ${primary}\nrun 1000ms\n${expectPrimary(backup)}`;
}

/** Returns lines in which a server gets a read, and has time to answer it. */
export function read(server: NodeId, id: string): string {
  return `${get(server, id)}\nrun 500ms\nexpect any reply {"id": "${id}"} ${IN_TIME}`;
}

export function get(server: NodeId, id: string, key = "cart"): string {
  return request(server, { id, op: "get", key });
}

export function put(server: NodeId, id: string, value: string): string {
  return request(server, { id, op: "put", key: "cart", value });
}

export function append(server: NodeId, id: string, value: string): string {
  return request(server, { id, op: "append", key: "cart", value });
}

/** The engine needs the id to match retries and replies. Traces show only the body. */
export function request(server: NodeId, command: Command): string {
  return `command ${server} id=${command.id} ${JSON.stringify(command)}`;
}
