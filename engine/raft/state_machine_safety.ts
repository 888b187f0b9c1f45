import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { formatValue, observedText } from "../monitors/canonical_text.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { describeInTime } from "./describe_in_time.ts";

/**
 * State Machine Safety: if a node has applied a command at an index, no node ever applies another
 * command at that index (Raft, figure 3 and section 5.4.3). This includes the same node after a
 * restart.
 */
export function stateMachineSafety(): Monitor {
  return new StateMachineSafety();
}

class StateMachineSafety implements Monitor {
  readonly observedKinds = selectKinds("apply");
  readonly appliedCommands = new Map<number, { command: string; node: string; step: number }>();

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "apply") return;
    const { index } = observation;
    const command = observedText(observation.command);
    const first = this.appliedCommands.get(index);
    if (first === undefined) this.appliedCommands.set(index, { command, node, step });
    else if (first.command !== command) {
      return {
        ...describeInTime((at) =>
          `Two commands at index ${index}: ${first.node} applied ` +
          `${formatValue(first.command)}${at(first.step)}, ` +
          `${node} applied ${formatValue(command)}${at(step)}.`
        ),
        steps: [first.step, step],
        nodes: [first.node, node],
      };
    }
  }

  hasJudged(): boolean {
    return this.appliedCommands.size > 0;
  }
}
