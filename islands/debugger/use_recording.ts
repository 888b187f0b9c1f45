import { useEffect, useRef, useState } from "preact/hooks";
import type { DebugQuestion, DebugReply, Statement, StepValues } from "@/debugger/protocol.ts";
import type { Replayer } from "../trace_viewer/use_replayer.ts";
import {
  HIDDEN_CHECK_TEXT,
  type RunBranch,
  toCounterexampleRef,
} from "../trace_viewer/use_run_branches.ts";

export type DebuggedRun = Pick<
  RunBranch,
  "counterexample" | "source" | "isLoading" | "replayProblem" | "startRow"
>;

/** A reply, or the reason for a failed request as its notice. */
export interface Reply extends DebugReply {
  readonly hasFailed?: boolean;
}

/** What is known about the selected step. */
export interface Recording {
  readonly statements: readonly Statement[];
  /** One entry, or at step 0 one for each node. Empty if the values are missing. */
  readonly values: readonly StepValues[];
  readonly notice: string;
  readonly retry: (() => void) | undefined;
  request(question: DebugQuestion): Promise<Reply>;
}

/**
 * Loads the values of a step. The server limits replays, so this keeps the steps of every reply,
 * and skips the steps that the reader passes while a request is under way.
 */
export function useRecording(
  run: DebuggedRun,
  replayer: Replayer,
  step: number,
): Recording {
  const replies = useRef(new Map<number, Reply>()).current;
  const [pendingCount, setPendingCount] = useState(0);
  const request = async (question: DebugQuestion): Promise<Reply> => {
    setPendingCount((count) => count + 1);
    const reply = await fetchReply(run, replayer, question);
    if (question.kind === "values") replies.set(question.step, reply);
    for (const { step } of reply.steps) replies.set(step, reply);
    setPendingCount((count) => count - 1);
    return reply;
  };
  const load = (): void => {
    replies.delete(step);
    request({ kind: "values", step });
  };
  const reply = replies.get(step);
  const isDue = canDebug(run) && reply === undefined && pendingCount === 0;
  useEffect(() => {
    if (isDue) load();
  }, [isDue, step]);
  return {
    statements: reply?.statements ?? [],
    values: reply?.steps.filter((values) => values.step === step) ?? [],
    notice: reply === undefined ? run.replayProblem || "Loading the values…" : reply.notice ?? "",
    retry: reply?.hasFailed ? load : undefined,
    request,
  };
}

/** Returns whether the page has the run's program, and a replay of it gives the same run. */
export function canDebug({ source, isLoading, replayProblem }: DebuggedRun): boolean {
  return source !== "" && !isLoading && replayProblem === "";
}

async function fetchReply(
  { source, counterexample }: DebuggedRun,
  replayer: Replayer,
  question: DebugQuestion,
): Promise<Reply> {
  const claim = toCounterexampleRef(counterexample);
  const stepCount = counterexample.trace.events.length;
  const outcome = await replayer.debug(source, { claim, stepCount, question });
  const empty = { statements: [], steps: [] };
  if (outcome.kind === "debugged") return outcome.reply ?? { ...empty, notice: HIDDEN_CHECK_TEXT };
  const notice = outcome.kind === "stopped" ? "The replay was stopped." : outcome.reason;
  return { ...empty, notice, hasFailed: true };
}
