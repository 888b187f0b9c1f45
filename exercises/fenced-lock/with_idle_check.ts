import type { Moment, Monitor, Observation, Violation } from "@/engine/mod.ts";
import { type LOCK_SERVICE_ID, readAnswer, type STORAGE_ID } from "./answers.ts";
import { everyLineAdded } from "./file_checks.ts";

/**
 * Extends the monitor of a rule that a node can keep by doing nothing. If nothing crashes, and the
 * node still never gives away the lock or confirms a write, the new monitor reports lines that were
 * not added.
 */
export function withIdleCheck(
  node: typeof LOCK_SERVICE_ID | typeof STORAGE_ID,
  create: () => Monitor,
): () => Monitor {
  return () => new IdleCheckMonitor(node, create());
}

class IdleCheckMonitor implements Monitor {
  readonly lineMonitor = everyLineAdded();
  isIdle = true;

  constructor(readonly node: string, readonly ruleMonitor: Monitor) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const idleViolation = this.isIdle ? this.lineMonitor.observe(moment, observation) : undefined;
    if (observation.kind === "crash") this.isIdle = false;
    if (observation.kind === "send" && moment.node === this.node) {
      const answer = readAnswer(this.node, observation.message);
      if (answer?.type === "granted" || answer?.type === "written") this.isIdle = false;
    }
    return this.ruleMonitor.observe(moment, observation) ?? idleViolation;
  }

  finish(): Violation | undefined {
    return this.isIdle ? this.lineMonitor.finish?.() : undefined;
  }
}
