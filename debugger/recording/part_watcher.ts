/**
 * Finds the report at which a part of a node's state changed last in a turn. It reads the state after
 * each report that can change it, so aliases and built-ins need no rules.
 */
import type { NodeId } from "@/engine/types.ts";
import { callGuest, type Guest } from "@/engine/world/guest.ts";
import { selectProgramFields } from "@/engine/world/provided_code.ts";
import { describeNode } from "@/engine/world/recorder.ts";
import { type Json, listParts, toJson } from "@/engine/world/to_json.ts";
import type { World } from "@/engine/world/world.ts";
import type { Report, Turn } from "./recording.ts";

/** Maximum number of times that a step's objects are read. A longer step gets no answer. */
const READS_MAX = 20_000;

export interface WatchedPart {
  readonly node: NodeId;
  readonly step: number;
  readonly path: readonly string[];
}

/** A value of the part, as JSON. It has no cause if it was there first, or no report explains it. */
interface Version {
  readonly text: string | undefined;
  readonly cause?: Report;
}

/** An object whose method ran. Only the end of the turn shows which one is the node's state. */
interface Candidate {
  readonly read: () => unknown;
  readonly versions: Version[];
}

export class PartWatcher {
  /** Set after the turn, if the record tells. */
  cause: Report | undefined;
  readonly #candidates = new Map<number | undefined, Candidate>();
  /** What the program has returned to the exercise, for a state that consists of such results. */
  #results: { readonly data: Json; readonly cause: Report }[] = [];
  #previous: Report | undefined;
  #readCount = 0;

  constructor(readonly part: WatchedPart, private readonly guest: Guest) {}

  /** All nodes have a turn at step 0. Later, the acting node may have changed a shared object. */
  isWatching({ step, node, input }: Turn): boolean {
    return step === this.part.step && input.kind !== "check" &&
      (step > 0 || node === this.part.node);
  }

  onReport(report: Report): void {
    const { kind, code, frame, value: { object, read } } = report;
    if (kind !== "value" || code.kind === "call") {
      // A class's field is reported just before it exists.
      const isLate = this.#previous !== undefined && isFieldDefinition(this.#previous);
      const cause = isLate ? this.#previous : [report].find(canChangeState);
      for (const candidate of this.#candidates.values()) this.#compare(candidate, cause);
      this.#previous = report;
    }
    if (read === undefined) return;
    const isOutermost = frame.caller?.code === undefined;
    if (code.parent?.kind === "exit") {
      if (isOutermost) this.#results.push({ data: this.#describe(read), cause: report });
    } else if (isOutermost || frame.turn.input.kind === "start") {
      if (this.#candidates.has(object)) return;
      const text = spellPart(this.#describe(read), this.part.path);
      this.#candidates.set(object, { read, versions: [{ text }] });
    }
  }

  /** Accepts a cause only if its value is the one that the trace has. */
  afterHandler(world: World, index: number): void {
    const { provided } = world.states[index];
    const { node, path } = this.part;
    if (world.nodes[index] !== node && !provided?.isShared) return;
    const fields = selectProgramFields(provided, describeNode(this.guest, world, index));
    const versions = provided?.isData
      ? this.#results.map(({ data, cause }) => ({ text: spellPart(data, path.slice(1)), cause }))
      : callGuest(this.guest, () => this.#listVersionsOf(fields));
    const cause = findLastChange(versions, spellPart(fields, path));
    if (this.#readCount <= READS_MAX) this.cause = cause;
  }

  #listVersionsOf(fields: Json): readonly Version[] {
    const listNames = (data: Json) => Object.keys(Object(data)).join();
    const [candidate, other] = [...this.#candidates.values()]
      .filter(({ read }) => listNames(this.#describe(read)) === listNames(fields));
    if (candidate === undefined || other !== undefined) return [];
    this.#compare(candidate, [this.#previous].find((each) => each && isFieldDefinition(each)));
    return candidate.versions;
  }

  #compare({ read, versions }: Candidate, cause: Report | undefined): void {
    const text = spellPart(this.#describe(read), this.part.path);
    const last = versions.at(-1)!;
    if (text === last.text) return;
    // Python empties a list while it sorts it.
    const isBack = last.cause === undefined && versions.length > 1 &&
      versions.at(-2)!.text === text;
    if (isBack) versions.pop();
    else versions.push({ text, cause });
  }

  #describe(read: () => unknown): Json {
    if (this.#readCount++ >= READS_MAX) return null;
    try {
      return toJson(read(), isContext, this.guest.listPrivateFields);
    } catch {
      // A getter threw. The program must not notice, and the next reads would prove nothing.
      this.#readCount = Infinity;
      return null;
    }
  }
}

/** Returns the cause of the first of the equal versions at the end, if they have this text. */
export function findLastChange(
  versions: readonly Version[],
  text: string | undefined,
): Report | undefined {
  return versions[versions.findLastIndex((each) => each.text !== text) + 1]?.cause;
}

/** Returns a part as JSON, or undefined if it is absent. */
export function spellPart(data: Json | undefined, path: readonly string[]): string | undefined {
  for (const key of path) {
    const parts = new Map(typeof data === "object" && data !== null ? listParts(data) : []);
    // A Python learner's trace has `prev_index` for the field `prevIndex` of an exercise's class.
    const engineKey = key.replace(/(?<=[a-z\d])_([a-z])/g, (_, letter) => letter.toUpperCase());
    data = parts.get(parts.has(key) ? key : engineKey);
  }
  return JSON.stringify(data);
}

function canChangeState({ kind, code }: Report): boolean {
  return kind === "change" || kind === "value" || (kind === "write" && code.role !== "parameter");
}

function isFieldDefinition({ kind, code }: Report): boolean {
  const statement = code.parent?.parent;
  return kind === "write" && statement?.kind === "statement" && statement.className !== undefined;
}

function isContext(value: object): boolean {
  return Object.hasOwn(value, "random") && "peers" in value;
}
