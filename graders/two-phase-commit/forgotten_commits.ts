// hidden: truthlab-hidden-7f3a
import {
  allDoneWithin,
  canonicalText,
  type Data,
  type Moment,
  type MonitorFactory,
  type NodeId,
  type Observation,
  type OpenTask,
} from "@/engine/mod.ts";
import {
  COORDINATOR_ID,
  DECIDED_WITHIN_MS,
  OutcomeLog,
} from "@/exercises/two-phase-commit/transactions.ts";

/**
 * Checks that no transaction stays half committed because a crash has erased it. A program may store
 * a transaction in any form, so this judges only those that have missed their deadline.
 */
export const noCommitForgotten: MonitorFactory = (_runContext, { nodes }) =>
  allDoneWithin(new ForgottenCommitLog(nodes), DECIDED_WITHIN_MS);

/** A program may save its whole history each time, so keeping all old values could fill the heap. */
const OVERWRITES_MAX = 50;

interface Disk {
  readonly values: Map<string, Data>;
  /** The latest saves, with the values that they replaced. */
  readonly overwrites: { step: number; key: string; oldValue: Data }[];
}

class ForgottenCommitLog extends OutcomeLog {
  /** By transaction: the first node that committed it. */
  readonly committers = new Map<string, NodeId>();
  readonly lastCrashSteps = new Map<NodeId, number>();
  readonly disks = new Map<NodeId, Disk>(
    this.nodes.map((node) => [node, { values: new Map(), overwrites: [] }]),
  );

  override observe(moment: Moment, observation: Observation): void {
    super.observe(moment, observation);
    const { node, step } = moment;
    const { kind } = observation;
    if (kind === "save") this.save(moment, observation.key, observation.value);
    else if (kind === "crash") this.lastCrashSteps.set(node, step);
    else if (kind === "reply" && observation.result === "commit") {
      if (!this.committers.has(observation.id)) this.committers.set(observation.id, node);
    }
  }

  hasTask(): boolean {
    return this.lastCrashSteps.size > 0 &&
      [...this.open.keys()].some((id) => this.committers.has(id));
  }

  override findOpenTask(): OpenTask | undefined {
    for (const [id, { step, missing }] of this.open) {
      const committer = this.committers.get(id);
      if (committer === undefined) continue;
      const forgetter = [COORDINATOR_ID, ...missing].find((node) => this.hasLost(node, id, step));
      if (forgetter === undefined) continue;
      const node = missing.has(forgetter) ? forgetter : [...missing][0];
      const harmStep = this.disks.get(forgetter)!.overwrites
        .findLast(({ key, oldValue }) => isRecordOf(id, key, oldValue))?.step;
      const removal = harmStep === undefined ? "" : `Its save at step ${harmStep} had removed it. `;
      const words = `${forgetter} crashed, and nothing on its disk names the transaction ${id} ` +
        `from step ${step}. ${removal}${committer} committed it, but ${node} never did`;
      const nodes = [...new Set([forgetter, committer, node])];
      const awaited = { what: `commit ${id}`, name: "reply", target: id };
      return { words, step, nodes, label: "commit is forgotten", node, awaited, harmStep };
    }
  }

  private save({ node, step }: Moment, key: string, value: Data): void {
    const { values, overwrites } = this.disks.get(node)!;
    overwrites.push({ step, key, oldValue: values.get(key) });
    if (overwrites.length > OVERWRITES_MAX) overwrites.shift();
    values.set(key, value);
  }

  private hasLost(node: NodeId, id: string, sinceStep: number): boolean {
    return (this.lastCrashSteps.get(node) ?? -1) >= sinceStep &&
      ![...this.disks.get(node)!.values].some(([key, value]) => isRecordOf(id, key, value));
  }
}

function isRecordOf(id: string, key: string, value: Data): boolean {
  // The id c1 is not part of c12.
  const mention = new RegExp(`${id}(?!\\d)`);
  return value !== undefined && value !== null && mention.test(`${key} ${canonicalText(value)}`);
}
