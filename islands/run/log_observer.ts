import type { Data, NodeId, Observation } from "@/engine/types.ts";
import { type Json, toJson, UNDEFINED_TEXT } from "@/engine/world/to_json.ts";
import type { RaftState } from "../figures/kit/raft_state.ts";

type Log = RaftState["log"];

/** Finds the logs of Raft nodes and what is committed, whatever a program calls its fields. */
export class LogObserver {
  /** By node: the last index that it has applied since its start. */
  readonly #appliedIndices = new Map<NodeId, number>();
  /** By node: the entries that it has applied since its start. */
  readonly #appliedEntries = new Map<NodeId, Log>();
  /** By `nameEntry`: the term with which an entry was last sent. */
  readonly #terms = new Map<string, number>();

  /** If `fields` have no list of entries, the log has those that the node has applied. */
  read(node: NodeId, fields: readonly Json[]): Pick<RaftState, "log" | "commitIndex"> {
    const [longest] = fields.flatMap(listLogs).sort((one, other) => other.length - one.length);
    return {
      log: longest ?? this.#appliedEntries.get(node) ?? [],
      commitIndex: this.#appliedIndices.get(node) ?? 0,
    };
  }

  observe(node: NodeId, observation: Observation): void {
    if (observation.kind === "start") {
      this.#appliedIndices.delete(node);
      this.#appliedEntries.delete(node);
    } else if (observation.kind === "send") this.#recordTerms(observation.message);
    else if (observation.kind === "apply") this.#recordApplied(node, observation);
  }

  #recordApplied(node: NodeId, { index, command }: { index: number; command: Data }): void {
    const entries = [...this.#appliedEntries.get(node) ?? []];
    const findNextTerm = (next: Data) => this.#terms.get(nameEntry(entries.length + 1, next));
    const add = (next: Data) =>
      entries.push({ term: findNextTerm(next) ?? 0, command: toJson(next ?? null) } as Log[0]);
    // A program may skip entries without a command.
    while (entries.length + 1 < index && findNextTerm(null) !== undefined) add(null);
    add(command);
    this.#appliedIndices.set(node, index);
    this.#appliedEntries.set(node, entries);
  }

  #recordTerms(message: Data): void {
    const { type, prevLogIndex, entries } = Object(message);
    if (type !== "AppendEntries" || !Number.isInteger(prevLogIndex) || !Array.isArray(entries)) {
      return;
    }
    for (const [offset, entry] of entries.entries()) {
      if (!Number.isInteger(entry?.term)) continue;
      this.#terms.set(nameEntry(prevLogIndex + offset + 1, entry.command), entry.term);
    }
  }
}

/** A program may store a client's whole command and apply only its body, or the reverse. */
function nameEntry(index: number, command: Data): string {
  return JSON.stringify([index, toJson(Object(command).body ?? command ?? null)]);
}

/** Lists the lists of entries in a value, except for empty ones and those inside messages. */
function listLogs(value: Json): Log[] {
  if (typeof value !== "object" || value === null || "prevLogIndex" in value) return [];
  if (!Array.isArray(value)) return Object.values(value).flatMap(listLogs);
  // Some programs fill position 0, so that positions are indices.
  const entries = isEntry(value[0]) ? value : value.slice(1);
  if (entries.length === 0 || !entries.every(isEntry)) return [];
  return [
    entries.map(({ term, command }) => ({
      term,
      command: command === UNDEFINED_TEXT ? null : command,
    })),
  ];
}

function isEntry(value: Json | undefined): boolean {
  const { term, command } = Object(value);
  return typeof term === "number" && term > 0 && command !== undefined;
}
