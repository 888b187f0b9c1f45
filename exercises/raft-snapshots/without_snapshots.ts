import {
  type Data,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Progress,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import type { Message } from "./api.ts";
import { readRestoredIndex } from "./state_machine.ts";

/**
 * Shows a run to a monitor of an earlier exercise, as if there were no snapshots. InstallSnapshot
 * becomes a heartbeat, and a node that restores a snapshot applies the entries in it.
 */
export class WithoutSnapshots implements Monitor {
  readonly observedKinds: number;
  /** By index: the command that was first applied there. */
  readonly commands = new Map<number, Data>();
  /** By node: the last index in its state machine. */
  readonly appliedIndices = new Map<NodeId, number>();
  /** By node: the term of the last snapshot that it has received. */
  readonly snapshotTerms = new Map<NodeId, number>();
  /** The steps in which the monitor has seen a snapshot as applied entries. Empty in a search. */
  readonly restoreSteps = new Set<number>();

  constructor(readonly monitor: Monitor) {
    this.observedKinds = selectKinds("start", "apply", "send", "deliver", "note", monitor);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const violation = this.passOn(moment, observation);
    const step = violation?.steps.find((each) => this.restoreSteps.has(each));
    if (step === undefined || !violation?.message.includes("applied")) return violation;
    const remark = `Restoring a snapshot, as at step ${step}, counts as applying its entries.`;
    return { ...violation, message: `${violation.message} ${remark}` };
  }

  private passOn(moment: Moment, observation: Observation): Violation | undefined {
    const { node } = moment;
    if (observation.kind === "start") this.appliedIndices.delete(node);
    else if (observation.kind === "apply") {
      const { index, command } = observation;
      this.appliedIndices.set(node, index);
      if (!this.commands.has(index)) this.commands.set(index, command);
    } else if (observation.kind === "send" || observation.kind === "deliver") {
      const message = this.translate(node, observation);
      if (message !== undefined) return this.monitor.observe(moment, { ...observation, message });
    } else if (observation.kind === "note") {
      const index = readRestoredIndex(observation);
      if (index !== undefined) return this.applyUpTo(moment, index);
    }
    return this.monitor.observe(moment, observation);
  }

  finish(): Violation | undefined {
    return this.monitor.finish?.();
  }

  hasJudged(): boolean | undefined {
    return this.monitor.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.monitor.describeProgress?.();
  }

  private translate(node: NodeId, { kind, message }: { kind: string; message: Data }): Data {
    const { type, term, leaderId } = Object(message) as Message & { leaderId?: NodeId };
    if (type === "InstallSnapshotReply") {
      // The reply does not say whether it accepts. One that refuses an old leader has a later term.
      return { type: "AppendEntriesReply", term, success: this.snapshotTerms.get(node) === term };
    }
    if (type !== "InstallSnapshot") return undefined;
    if (kind === "deliver") this.snapshotTerms.set(node, term);
    const heartbeat = { prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
    return { type: "AppendEntries", term, leaderId, ...heartbeat };
  }

  private applyUpTo(moment: Moment, lastIndex: number): Violation | undefined {
    let index = this.appliedIndices.get(moment.node) ?? 0;
    this.appliedIndices.set(moment.node, lastIndex);
    while (++index <= lastIndex && this.commands.has(index)) {
      if (moment.step > 0) this.restoreSteps.add(moment.step);
      const command = this.commands.get(index);
      const violation = this.monitor.observe(moment, { kind: "apply", index, command });
      if (violation !== undefined) return violation;
    }
  }
}

/**
 * Ends a monitor's watch when a node gets entries that it may have deleted. It may then accept them
 * without comparing, or refuse them.
 */
export class UntilDeletedEntries implements Monitor {
  readonly observedKinds: number;
  /** By node: the last index that it has ever applied. */
  readonly appliedIndices = new Map<NodeId, number>();
  isOver = false;

  constructor(readonly monitor: Monitor) {
    this.observedKinds = selectKinds("apply", "deliver", monitor);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const appliedIndex = this.appliedIndices.get(moment.node) ?? 0;
    if (observation.kind === "apply") {
      this.appliedIndices.set(moment.node, Math.max(appliedIndex, observation.index));
    } else if (observation.kind === "deliver") {
      const message = Object(observation.message) as Message;
      if (message.type === "AppendEntries" && message.prevLogIndex < appliedIndex) {
        this.isOver = true;
      }
    }
    return this.isOver ? undefined : this.monitor.observe(moment, observation);
  }

  finish(): Violation | undefined {
    return this.isOver ? undefined : this.monitor.finish?.();
  }

  hasJudged(): boolean | undefined {
    return this.monitor.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.monitor.describeProgress?.();
  }
}
