import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { serialize } from "node:v8";
import type { RunAnswer, RunOutcome } from "@/islands/run/protocol.ts";
import { SILENT_WORKER_OUTCOME, WORKER_SILENCE_MS_MAX } from "@/islands/run/run_client.ts";
import type { Inspection } from "../terminal/inspect_failure.ts";
import type { ProgramInput } from "./runtime_input.ts";

export type CheckAnswer = RunAnswer | {
  readonly kind: "inspected";
  readonly inspection?: Inspection;
};

export type CheckProcess = ChildProcessWithoutNullStreams;

/** A running process that tests a program with the public checks. */
export interface PublicCheckRun {
  readonly outcome: Promise<RunOutcome | { readonly kind: "stopped" }>;
  stop(): void;
}

/** A command that starts a process for the public checks: see `runChecksOverStdio`. */
export interface CheckCommand {
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/** Starts a process, which loads the engine and then waits for one program. */
export function startCheckProcess({ program, args, env }: CheckCommand): CheckProcess {
  return spawn(program, args, { env, stdio: "pipe" });
}

/** Runs public checks on a program, in a process that has not had one. */
export function startPublicChecks(
  child: CheckProcess,
  input: ProgramInput,
  onAnswer: (answer: CheckAnswer) => void,
): PublicCheckRun {
  let isStopped = false;
  const kill = () => void child.kill("SIGKILL");
  // The pipe may still hold answers about a program that has been replaced.
  const onCurrentAnswer = (answer: CheckAnswer) => isStopped || onAnswer(answer);
  return {
    outcome: readAnswers(child, input, onCurrentAnswer, kill).then((outcome) =>
      isStopped ? { kind: "stopped" } : outcome
    ),
    stop() {
      isStopped = true;
      kill();
    },
  };
}

async function readAnswers(
  child: CheckProcess,
  input: ProgramInput,
  onAnswer: (answer: CheckAnswer) => void,
  kill: () => void,
): Promise<RunOutcome> {
  const processExit = new Promise((resolve) => child.once("close", resolve));
  let errorOutput = "";
  child.stderr.on("data", (part) => errorOutput += part);
  // Ignore errors: if the process died before it read the program, its output explains why.
  child.stdin.on("error", () => {});
  child.stdin.end(serialize(input));
  let hasTimedOut = false;
  let outcome: RunOutcome | undefined;
  let silenceTimer: ReturnType<typeof setTimeout> | undefined;
  const restartSilenceTimer = () => {
    clearTimeout(silenceTimer);
    silenceTimer = setTimeout(() => {
      hasTimedOut = true;
      kill();
    }, WORKER_SILENCE_MS_MAX);
  };
  restartSilenceTimer();
  for await (const line of createInterface({ input: child.stdout })) {
    restartSilenceTimer();
    const answer = JSON.parse(line) as CheckAnswer;
    onAnswer(answer);
    if (isOutcome(answer)) outcome = answer;
  }
  clearTimeout(silenceTimer);
  await processExit;
  const errorText = errorOutput.trim();
  if (outcome !== undefined) return outcome;
  return hasTimedOut ? SILENT_WORKER_OUTCOME : { kind: "our fault", reason: errorText };
}

function isOutcome(answer: CheckAnswer): answer is RunOutcome & { readonly id: number } {
  return ["done", "not gradable", "ran out", "our fault"].includes(answer.kind);
}
