import "@/sandbox/inner/lockdown.ts";
import { Buffer } from "node:buffer";
import { writeSync } from "node:fs";
import process from "node:process";
import { deserialize } from "node:v8";
import type { Suite } from "@/engine/suite.ts";
import { inspectFailure } from "../terminal/inspect_failure.ts";
import { openLocalWorker } from "./open_local_worker.ts";
import type { ProgramInput } from "./runtime_input.ts";
import type { CheckAnswer } from "./start_public_checks.ts";

/**
 * Runs public checks on the `ProgramInput` at standard input, which is in V8's format. Writes the
 * messages that the browser's worker would send to standard output, one line of JSON each, and
 * then what the debugger has recorded about the first failure.
 *
 * @param loadSuite called once the program has arrived, since an author may edit the suite until then.
 */
export async function runChecksOverStdio(
  loadSuite: () => Promise<{ suite: Suite }>,
): Promise<void> {
  // On Node, `readFileSync` fails if the input is larger than the pipe.
  const input = Buffer.concat(await process.stdin.toArray());
  // The watcher has ended.
  if (input.length === 0) return;
  const { suite } = await loadSuite();
  const { source, staging, ...runtime }: ProgramInput = deserialize(input);
  const ask = openLocalWorker(suite, runtime);
  const outcome = ask({ kind: "run", id: 1, source, staging }, writeAnswer);
  if (outcome.kind !== "done") return;
  const inspection = await inspectFailure(outcome.checks, (debug) => {
    const answer = ask({ kind: "debug", id: 2, source, debug });
    return answer.kind === "debugged" ? answer.reply : undefined;
  });
  writeAnswer({ kind: "inspected", inspection });
}

function writeAnswer(answer: CheckAnswer): void {
  const bytes = new TextEncoder().encode(`${JSON.stringify(answer)}\n`);
  for (let written = 0; written < bytes.length;) written += writeSync(1, bytes, written);
}
