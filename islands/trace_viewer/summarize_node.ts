import type { DataTypes } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { formatShort } from "./label_event.ts";
import type { NodeView } from "./cluster_state.ts";

export type RaftRole = "leader" | "candidate" | "follower";

/** Summary in a node's column head: role, term and log for Raft, and a value otherwise. */
export interface NodeSummary {
  readonly role?: RaftRole;
  readonly term?: number;
  /** Term of each entry. */
  readonly log?: readonly number[];
  readonly value?: string;
}

const ROLE_PATTERN = /^(leader|candidate|follower)$/i;
/** Matches common names of the field that contains a Raft node's current term. */
export const TERM_FIELD_PATTERN = /^(current_?)?term$/i;

/** Derives a summary from a program's fields, whatever their names are. */
export function summarizeNode({ isScripted, fields, notes, noteTypes }: NodeView): NodeSummary {
  if (isScripted) return {};
  const entries = [...fields];
  const roleField = entries.find(([, value]) =>
    typeof value === "string" && ROLE_PATTERN.test(value)
  );
  const termField = entries.find(([name, value]) =>
    TERM_FIELD_PATTERN.test(name) && typeof value === "number"
  );
  const logField = entries.find(([name, value]) => /log/i.test(name) && isLog(value));
  if (roleField === undefined && termField === undefined) return summarizeValue(notes, noteTypes);
  return {
    role: (roleField?.[1] as string | undefined)?.toLowerCase() as RaftRole | undefined,
    term: termField?.[1] as number | undefined,
    log: (logField?.[1] as { term: number }[] | undefined)?.map((entry) => entry.term),
  };
}

function isLog(value: unknown): boolean {
  return Array.isArray(value) && value.every((entry) => typeof entry?.term === "number");
}

/**
 * Summarizes a node by its notes: replicas note their value, and nodes with clocks the time of each
 * event.
 */
function summarizeValue(notes: ReadonlyMap<string, unknown>, types?: DataTypes): NodeSummary {
  const { stamp, clock } = Object(notes.get("event"));
  const value = notes.get("shows") ?? stamp ?? clock;
  const path = value === notes.get("shows")
    ? ["shows"]
    : ["event", value === stamp ? "stamp" : "clock"];
  return value === undefined ? {} : { value: formatShort(value, selectTypes(types, ...path)) };
}

/** Describes a node's role and term: "leader, term 2". */
export function describeRole({ role, term }: NodeSummary): string {
  return [role, term === undefined ? undefined : `term ${term}`].filter(Boolean).join(", ");
}
