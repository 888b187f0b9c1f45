import type { IndexedRun } from "./indexed_run.ts";

/** The parts of the story around a step that decide how much its sentence says. */
export interface Emphasis {
  /** The steps that the failure names. */
  readonly named: ReadonlySet<number>;
  /** The steps on which the failure rests. */
  readonly evidence: ReadonlySet<number>;
  /** The steps that have rows of their own. */
  readonly shown: ReadonlySet<number>;
  /** The steps whose timers matter to the failure. */
  readonly timed: ReadonlySet<number>;
}

/** A failure rests on the steps that it names, and on those that sent their messages. */
export function findEmphasis(
  run: IndexedRun,
  namedSteps: ReadonlySet<number>,
  startStep: number,
): Omit<Emphasis, "shown"> {
  const { culprit, stall } = run.counterexample;
  const named = culprit > 0 ? [...namedSteps].map((step) => run.events[step - 1]) : [];
  const sends = named.flatMap((event) => run.findSend(event) ?? []);
  const timerStarts = named.filter(({ step }) => step === culprit || step === startStep)
    .flatMap((event) => run.findTimerStart(event)?.step ?? []);
  return {
    named: new Set(named.map(({ step }) => step)),
    evidence: new Set([...named, ...sends].map(({ step }) => step)),
    timed: new Set([...timerStarts, ...stall ? [culprit, startStep] : []]),
  };
}
