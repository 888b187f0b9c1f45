/** Finds the steps in which the program decides something that its failure may rest on. */
import type { TraceEvent } from "@/engine/types.ts";
import { isWrapperMessage } from "@/engine/world/provided_code.ts";
import { listKeys } from "@/engine/world/to_json.ts";
import type { IndexedRun } from "./indexed_run.ts";
import { isProvidedTraffic } from "./is_unseen.ts";
import { tellLogDamage } from "./tell_log.ts";

/** Maximum number of steps that keep their rows for what they destroy. */
const DESTRUCTIONS_MAX = 2;

/** The steps of each list are in reverse order. */
export interface Decisions {
  /** Each node's last call of a function that the exercise adds, such as `acknowledge`. */
  readonly calls: readonly TraceEvent[];
  /** The last step with each kind of result. */
  readonly results: readonly TraceEvent[];
  /** The last steps that drop or overwrite what the failure is about. */
  readonly destructions: readonly TraceEvent[];
}

export const RESULT_KINDS = ["apply", "reply", "note"];

/** The terminal tells one run many times, to find a size that fits. */
const decisionsByRun = new WeakMap<object, Decisions>();

export function findDecisions(run: IndexedRun): Decisions {
  const { counterexample, events } = run;
  const { culprit, stall } = counterexample;
  if (!decisionsByRun.has(counterexample)) {
    const own = events.slice(0, stall ? undefined : culprit)
      .filter(({ node }) => run.runsProgram(node) && !run.isWatched).reverse();
    const callsByNode = Map.groupBy(own.filter((each) => isCall(each, run)), ({ node }) => node);
    // A node that answers a command may well forget it.
    const isDestruction = (event: TraceEvent) =>
      (!hasEffect(event, "reply") && destroys(event, run)) ||
      tellLogDamage({ run, event, isEvidence: false }).length > 0;
    decisionsByRun.set(counterexample, {
      calls: [...callsByNode.values()].map(([last]) => last),
      results: RESULT_KINDS.flatMap((kind) => own.find((event) => hasEffect(event, kind)) ?? []),
      destructions: own.filter(isDestruction).slice(0, DESTRUCTIONS_MAX),
    });
  }
  return decisionsByRun.get(counterexample)!;
}

function hasEffect({ effects }: TraceEvent, kind: string): boolean {
  return effects.some((effect) => effect.kind === kind);
}

/** Unless the protocol knows better, the exercise's code only acts on the program's input if called. */
function isCall(event: TraceEvent, run: IndexedRun): boolean {
  const { node, kind, effects } = event;
  return run.vocabulary.isCall?.(event) ??
    (kind !== "restart" && !isProvidedTraffic(event, run) &&
      effects.some(({ to, payload }) =>
        to && isWrapperMessage(run.findProvided(node), to, payload)
      ));
}

/** Returns whether fewer of a node's values have a subject afterward, or one under it is replaced. */
function destroys({ changes }: TraceEvent, run: IndexedRun): boolean {
  const lostCounts = changes.map(({ before, after }) =>
    run.countSubjects(before) - run.countSubjects(after)
  );
  const isReplaced = ({ before, after }: TraceEvent["changes"][number]) =>
    Boolean(before) && !(typeof before === "number" && Number(after) > before) &&
    !(typeof before === "string" && String(after).includes(before));
  return lostCounts.reduce((sum, count) => sum + count, 0) > 0 ||
    changes.some((each) => isReplaced(each) && run.countSubjects(listKeys(each).slice(1)) > 0);
}
