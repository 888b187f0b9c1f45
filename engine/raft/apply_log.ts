import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { recordCommand, type SubmittedCommands, submittedId } from "./submitted_commands.ts";
import { type RaftAdapter, readRaft } from "./raft_message.ts";

/**
 * Checks that every node applies the commands of the log in order, each exactly once, from index 1
 * after every start (Raft, figure 2 and section 5.3). Entries without a client's command, such as
 * the no-op of a new leader (section 8), may be applied or skipped.
 */
export function applyLog(adapter: RaftAdapter): Monitor {
  return new ApplyLog(adapter);
}

class ApplyLog implements Monitor {
  readonly observedKinds = selectKinds("start", "command", "send", "apply");
  readonly submitted: SubmittedCommands = new Map();
  /** Indices at which some leader has sent an entry without a command. */
  readonly emptyIndices = new Set<number>();
  /** Indices at which some leader has sent any entry. Undefined before the first AppendEntries. */
  sentIndices: Set<number> | undefined;
  /** By node: the steps at which it applied the entries, by index from 1; 0 for a gap. */
  readonly appliedSteps = new Map<string, number[]>();
  /** By node: the step of its last restart. Empty in a search, which has no step numbers. */
  readonly restartSteps = new Map<string, number>();
  hasSeenEntry = false;

  constructor(readonly adapter: RaftAdapter) {}

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const { kind } = observation;
    if (kind === "start") {
      this.appliedSteps.delete(node);
      if (step > 0) this.restartSteps.set(node, step);
    } else if (kind === "command") recordCommand(this.submitted, observation.command);
    else if (kind === "send") this.recordEmptyEntries(observation.message);
    else if (kind === "apply") return this.checkApply(node, step, observation.index);
  }

  hasJudged(): boolean {
    return this.hasSeenEntry;
  }

  private recordEmptyEntries(data: unknown): void {
    const message = readRaft(this.adapter, data);
    if (message?.kind !== "append") return;
    const sentIndices = this.sentIndices ??= new Set();
    message.entries.forEach(({ command }, place) => {
      const index = message.previousIndex + place + 1;
      sentIndices.add(index);
      if (!this.emptyIndices.has(index) && submittedId(this.submitted, command) === undefined) {
        this.emptyIndices.add(index);
      }
    });
  }

  private checkApply(node: string, step: number, index: number): Violation | undefined {
    this.hasSeenEntry = true;
    let steps = this.appliedSteps.get(node);
    if (steps === undefined) this.appliedSteps.set(node, steps = []);
    if (index <= steps.length) return reportAppliedTwice(node, step, index, steps[index - 1]);
    while (steps.length + 1 < index) {
      const missing = steps.length + 1;
      // A leader that commits too early may skip an empty entry that it has not sent yet.
      const isUnsent = this.sentIndices?.has(missing) === false;
      if (!isUnsent && !this.emptyIndices.has(missing)) {
        const applied = `applied entry ${index} at step ${step} without entry ${missing}`;
        const hasBegun = steps.some((each) => each > 0);
        const restartStep = hasBegun ? undefined : this.restartSteps.get(node);
        const message = restartStep === undefined
          ? `${node} ${applied}.`
          : `${node} restarted at step ${restartStep} and ${applied}: after a restart, a node applies its ` +
            "log again from the beginning.";
        return {
          message,
          steps: [step],
          nodes: [node],
          otherSteps: restartStep === undefined ? [] : [restartStep],
        };
      }
      steps.push(0);
    }
    steps.push(step);
  }
}

function reportAppliedTwice(
  node: string,
  step: number,
  index: number,
  appliedStep: number,
): Violation {
  const message = appliedStep === 0
    ? `${node} applied entry ${index} at step ${step} after entries that follow it.`
    : `${node} applied entry ${index} twice: at step ${appliedStep} and at step ${step}.`;
  return {
    message,
    steps: appliedStep === 0 || appliedStep === step ? [step] : [appliedStep, step],
    nodes: [node],
  };
}
