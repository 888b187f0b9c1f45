import {
  CalmPeriod,
  canonicalText,
  formatMs,
  type Moment,
  type Monitor,
  type Observation,
  type Violation,
} from "@/engine/mod.ts";
import { RAFT_TIMING } from "@/engine/raft/mod.ts";

const { candidateMsMax, heartbeatMsMax, progressMsMax } = RAFT_TIMING;

/**
 * Checks that a node without peers stops starting elections. It sends nothing, so only its disk
 * shows them: whatever the layout, it changes after each random timeout. A leader may keep changing
 * its disk too, but with its heartbeats or at a fixed interval.
 */
export class LoneLeader implements Monitor {
  calm = CalmPeriod.NONE;
  /** By key: the last value, as text. */
  readonly disk = new Map<string, string>();
  lastChangeMs: number | undefined;
  /** The last time between two changes that could have been an election timeout. */
  lastWaitMs: number | undefined;
  hasHadTime = false;

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step, timeMs } = moment;
    if (moment.calm.startStep !== this.calm.startStep) {
      this.lastChangeMs = this.lastWaitMs = undefined;
    }
    this.calm = moment.calm;
    this.hasHadTime ||= this.calm.countMs(0) > progressMsMax;
    if (observation.kind !== "save" && observation.kind !== "write") return;
    const text = canonicalText(observation.value);
    if (this.disk.get(observation.key) === text) return;
    this.disk.set(observation.key, text);
    // By then, a correct node has won its first election.
    if (timeMs > this.calm.endMs || this.calm.countMs(0, timeMs) <= candidateMsMax) return;
    const { lastChangeMs = timeMs, lastWaitMs } = this;
    const waitMs = timeMs - lastChangeMs;
    this.lastChangeMs = timeMs;
    if (waitMs <= heartbeatMsMax) return;
    this.lastWaitMs = waitMs;
    if (lastWaitMs === undefined || Math.abs(waitMs - lastWaitMs) <= 1) return;
    if (this.calm.countMs(0, timeMs) <= progressMsMax) return;
    return {
      message: `${node} has no peers, so its own vote is a majority. But after ` +
        `${formatMs(progressMsMax)} without faults, it still changed its disk after random ` +
        `timeouts, as a candidate does in each new election. It last did so at step ${step}.`,
      steps: [step],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.disk.size > 0 && this.hasHadTime;
  }
}
