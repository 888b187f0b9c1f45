import { joinNames } from "@/engine/counterexamples/name_node.ts";
import { joinSentences, type Sentence, words } from "../sentence.ts";
import type { IndexedRun } from "./indexed_run.ts";
import { isFault, isFaultAction } from "./is_fault.ts";

/** Says which nodes run the program, and which belong to the test. */
export function tellCast(run: IndexedRun, isOthers: boolean): Sentence {
  const { nodes } = run.counterexample.trace;
  if (run.isWatched) {
    return words`${isOthers ? "The" : "Your"} monitor watches ${joinNames(nodes)}.`;
  }
  const own = nodes.filter((node) => run.runsProgram(node));
  const played = nodes.filter((node) => !own.includes(node));
  const code = isOthers ? "the program" : "your code";

  return joinSentences([
    mayHideTestNodes(run) || own.length === 0
      ? []
      : words`${joinNames(own)} ${own.length === 1 ? "runs" : "run"} ${code}.`,
    played.length === 0 ? [] : words`The test plays ${joinNames(played)}.`,
    played.length === 0 && isCalmStall(run) ? words`Nothing crashes or gets lost.` : [],
  ]);
}

/** An older trace does not list the test's nodes, just like a newer one that has none. */
function mayHideTestNodes(run: IndexedRun): boolean {
  const { events, vocabulary, counterexample: { trace, stall } } = run;
  if (trace.provided !== undefined || stall?.exchanges !== undefined) return false;
  if (vocabulary.hasTestRole) return true;
  const active = new Set(
    events.filter(({ effects, threw, torn }) => effects.length > 0 || threw || torn).map((
      { node },
    ) => node),
  );
  return vocabulary.hasScriptedPeers === true &&
    events.some((event) =>
      run.isScripted(event) || (event.kind === "deliver" && !active.has(event.node))
    );
}

function isCalmStall({ events, counterexample: { stall, schedule, trace } }: IndexedRun): boolean {
  // A test that silences a node of the learner says so in a note.
  const isSilenced = events.some(({ effects }) =>
    effects.some(({ kind, name }) => kind === "note" && name?.startsWith("the test discards"))
  );
  return stall !== undefined && trace.provided === undefined && !events.some(isFault) &&
    !isSilenced &&
    !schedule.some(isFaultAction);
}
