import { chooseFirstView } from "@/debugger/choose_first_view.ts";
import type {
  Answer,
  DebugQuestion,
  DebugReply,
  DebugRequest,
  StepValues,
} from "@/debugger/protocol.ts";
import type { CheckResult } from "@/engine/types.ts";
import { sortChecks } from "@/explanations/results/sort_checks.ts";

/** What the debugger has recorded about a failed check. */
export interface Inspection {
  readonly check: string;
  /** The values of the step at which a viewer opens. */
  readonly steps: readonly StepValues[];
  /** The first chain of a stall. */
  readonly answer?: Answer;
  readonly notice?: string;
}

/** Returns no reply if there is no debugger, or it has failed. */
export type AskDebugger = (request: DebugRequest) => Promise<MaybeReply> | MaybeReply;
type MaybeReply = DebugReply | null | undefined;

/** Asks the debugger about the failure that a report tells first. */
export async function inspectFailure(
  checks: readonly CheckResult[],
  askDebugger: AskDebugger,
): Promise<Inspection | undefined> {
  const run = sortChecks(checks).at(0)?.counterexample;
  if (!run) return undefined;
  const { check, plan, seed, schedule } = run;
  const stepCount = run.trace.events.length;
  const ask = (question: DebugQuestion) =>
    askDebugger({ claim: { check, plan, seed, schedule }, stepCount, question });
  const first = run.isEndless ? undefined : await ask({ kind: "stall" });
  const { place: { step }, answer } = chooseFirstView(run, first?.answer);
  const isOpening = (values: StepValues) => values.step === step;
  const reply = first?.steps.some(isOpening) ? first : await ask({ kind: "values", step });
  const steps = reply?.steps.filter(isOpening) ?? [];
  return { check, steps, answer, notice: first?.notice ?? reply?.notice };
}
