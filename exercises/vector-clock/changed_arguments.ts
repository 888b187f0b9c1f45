import type { Moment, Monitor, Observation, Violation } from "@/engine/mod.ts";
import { violationAbout } from "@/engine/replicated/mod.ts";
import { describeEvent, type HistoryChecker, listPairs, sampleEvents } from "./history.ts";
import { formatClock } from "./replica.ts";

/** Maximum number of events whose clocks are tried as arguments, in all pairs. */
export const ARGUMENT_EVENTS_MAX = 6;

/** Reports the first function that modified its arguments. */
export class ModifiedArgumentMonitor implements Monitor {
  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "note" || observation.label !== "changed") return;
    const { function: name, before, after } = observation.data as Record<string, string>;
    return {
      message:
        `At step ${moment.step}, ${moment.node} called ${name}, which changed its argument ` +
        `from ${before} to ${after}.`,
      steps: [moment.step],
      nodes: [moment.node],
    };
  }
}

/** Checks that no function modifies its arguments, for all clocks of the history. */
export const checkUnchangedArguments: HistoryChecker = (history, program) => {
  for (const [one, other] of listPairs(sampleEvents(history, ARGUMENT_EVENTS_MAX))) {
    const calls: readonly [string, () => unknown][] = [
      ["compare", () => program.compare(one.clock, other.clock)],
      ["merge", () => program.merge(one.clock, other.clock)],
      ["increment", () => program.increment(one.clock, other.node)],
    ];
    for (const [name, call] of calls) {
      const before = [formatClock(one.clock), formatClock(other.clock)];
      call();
      const changed = [one, other].find(({ clock }, index) => formatClock(clock) !== before[index]);
      if (changed === undefined) continue;
      const message = `${name} changed the clock of ${describeEvent(changed)}.`;
      return { ...violationAbout(message, [one, other]), lastCalls: { [name]: 1 } };
    }
  }
};
