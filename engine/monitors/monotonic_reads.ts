import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { assertCallbacks } from "./assert_options.ts";
import { reportUnreadable } from "./report_unreadable.ts";

/** A read, and the version of the data that it returned. */
export interface SeenVersion {
  readonly session: string;
  readonly key: string;
  /** Grows with every update of the key. */
  readonly version: number;
}

export interface MonotonicReadsOptions {
  readonly read: (observation: Observation) => SeenVersion | undefined;
}

/**
 * Monotonic reads: once a session has seen a version of some data, it never sees an older one
 * (Terry et al., "Session guarantees for weakly consistent replicated data", PDIS 1994, section 2).
 */
export function monotonicReads(options: MonotonicReadsOptions): Monitor {
  assertCallbacks("monotonicReads", options, ["read"]);
  return new MonotonicReads(options);
}

class MonotonicReads implements Monitor {
  /** By session and key: the newest version seen. */
  readonly seen = new Map<string, { version: number; node: string; step: number }>();
  hasCompared = false;

  constructor(readonly options: MonotonicReadsOptions) {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const currentRead = this.options.read(observation);
    if (currentRead === undefined) return;
    if (!isComparable(currentRead?.version)) {
      const expected = "{session, key, version} with a number as the version, or undefined";
      return reportUnreadable({ node, step }, { callback: "read", value: currentRead, expected });
    }
    const key = JSON.stringify([currentRead.session, currentRead.key]);
    const earlierRead = this.seen.get(key);
    this.hasCompared ||= earlierRead !== undefined;
    if (earlierRead !== undefined && currentRead.version < earlierRead.version) {
      return {
        message:
          `${currentRead.session} read version ${currentRead.version} of ${currentRead.key} from ${node} at step ` +
          `${step}, after version ${earlierRead.version} from ${earlierRead.node} at step ${earlierRead.step}.`,
        steps: [earlierRead.step, step],
        nodes: [node, earlierRead.node],
      };
    }
    this.seen.set(key, { version: currentRead.version, node, step });
  }

  hasJudged(): boolean {
    return this.hasCompared;
  }
}

/** Returns false for a version that is never less than another one, such as undefined or NaN. */
function isComparable(version: unknown): boolean {
  return version === null ||
    (version !== undefined && typeof version !== "object" && !Number.isNaN(version));
}
