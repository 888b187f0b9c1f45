import type { NodeId, ProvidedCode, Trace, TraceEvent } from "@/engine/types.ts";

/** A stretch of a node's lane in which the node has one status. */
export interface LaneSection {
  readonly node: NodeId;
  readonly status: "running" | "leader" | "paused" | "down";
  /** 0 for the start of the run. */
  readonly firstStep: number;
  /** The step that changes the status. Absent if it lasts until the end. */
  readonly lastStep?: number;
}

const ROLE_PATTERN = /^(leader|candidate|follower)$/i;

/** Divides a node's lane by when it leads, is paused or is down. */
export function collectLaneSections({ events, provided }: Trace, node: NodeId): LaneSection[] {
  const sections: LaneSection[] = [];
  let current: LaneSection = { node, status: "running", firstStep: 0 };
  let role: string | undefined;
  for (const event of events.filter((event) => event.node === node)) {
    if (event.kind === "crash") role = undefined;
    role = findNewRole(event, provided?.[node]) ?? role;
    const status = findOutage(event, current) ?? (role === "leader" ? "leader" : "running");
    if (status === current.status) continue;
    sections.push({ ...current, lastStep: event.step });
    current = { node, status, firstStep: event.step };
    if (status === "down" && provided?.[node]?.staysDown) break;
  }
  return [...sections, current];
}

/** Returns why a node does not run after an event, or undefined if it runs. */
function findOutage(
  { kind, torn }: TraceEvent,
  { status }: LaneSection,
): "paused" | "down" | undefined {
  if (kind === "crash" || torn) return "down";
  if (kind === "pause") return "paused";
  if (kind === "restart" || kind === "start" || kind === "resume") return undefined;
  return status === "down" || status === "paused" ? status : undefined;
}

/** Returns the role that an event stores in a field of the program, whatever the field's name. */
function findNewRole({ changes }: TraceEvent, code: ProvidedCode | undefined): string | undefined {
  const depth = code?.field === undefined ? 1 : 2;
  return changes.filter(({ path }) => path.split(".").length <= depth)
    .flatMap(({ after }) => typeof after === "string" ? [after.toLowerCase()] : [])
    .find((value) => ROLE_PATTERN.test(value));
}
