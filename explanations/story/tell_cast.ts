import { joinNames, joinSentences, type Sentence, words } from "../sentence.ts";
import type { IndexedRun } from "./indexed_run.ts";
import { isFault } from "./is_fault.ts";

/** Says which nodes run the program, and which belong to the test. */
export function tellCast(run: IndexedRun, isOthers: boolean): Sentence {
  const { trace: { nodes, provided }, sentence, culprit } = run.counterexample;
  if (nodes.some((node) => run.findProvided(node)?.isShared)) {
    return words`${isOthers ? "The" : "Your"} monitor watches ${joinNames(nodes)}.`;
  }
  const own = nodes.filter((node) => run.runsProgram(node));
  const played = nodes.filter((node) => !own.includes(node));
  const code = isOthers ? "the program" : "your code";
  // An older failure does not say whose code a node runs.
  const isUnknown = provided === undefined && sentence === undefined && culprit > 0;
  return joinSentences([
    isUnknown || own.length === 0
      ? []
      : words`${joinNames(own)} ${own.length === 1 ? "runs" : "run"} ${code}.`,
    played.length === 0 ? [] : words`The test plays ${joinNames(played)}.`,
    played.length === 0 && isCalmStall(run) ? words`Nothing crashes or gets lost.` : [],
  ]);
}

/** The schedule also covers the steps after the end of the trace. */
function isCalmStall({ events, counterexample: { stall, schedule, trace } }: IndexedRun): boolean {
  return stall !== undefined && trace.provided === undefined && !events.some(isFault) &&
    schedule.every((action) =>
      !isFault({ kind: action.kind, torn: "torn" in action && action.torn !== undefined })
    );
}
