/** Runs `deno test` once, and reads its output. */
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { NO_TESTS, readSummary, type TestCounts } from "./test_counts.ts";

export interface DenoTestOptions {
  readonly env: Readonly<Record<string, string>>;
  /** Stops a run that hangs. */
  readonly signal: AbortSignal;
  /** Called whenever a test or one of its steps has ended. */
  readonly onResult: () => void;
}

export interface DenoTestResult {
  readonly counts: TestCounts;
  /** Description of the failures. Empty if there are none. */
  readonly details: string;
}

/** The line of a test or step that has ended. After a remark, the result has a line of its own. */
const RESULT_LINE = /(?: \.\.\.|^) (?:ok|FAILED|ignored|cancelled)\b.*\(\w[\wµ]*\)$/;
/** Lines that say nothing about a failure. Deno also announces each file and test. */
const NOISE_LINES = [
  /(?: \.\.\.|^) (?:ok|ignored) \([\wµ]+\)$/,
  / has been running for over \(/,
  /^error: Test failed$/,
  /^running \d+ tests? from | \.\.\.$/,
];

/**
 * Keeps Deno's own remarks out of the output, also in the commands that tests start and compare. On a
 * busy machine, it would report that it waits for another Deno to release node_modules.
 */
const QUIET_ENV = {
  NO_COLOR: "1",
  DENO_LOG: "warn",
  DENO_NO_UPDATE_CHECK: "1",
  RUST_BACKTRACE: "0",
};

/** Saves CPU time in short processes, which end before their slowest compiler has paid off. */
export const FRUGAL_V8_FLAGS = "--v8-flags=--no-turbofan,--min-semi-space-size=16";

/** Time for Deno to list its pending tests, before it is killed. */
const EXIT_MS_MAX = 30_000;

export async function runDenoTest(
  args: readonly string[],
  { env, signal, onResult }: DenoTestOptions,
): Promise<DenoTestResult> {
  const child = new Deno.Command(Deno.execPath(), {
    args: [
      "test",
      "--quiet",
      "--no-prompt",
      "--no-check",
      "--cached-only",
      FRUGAL_V8_FLAGS,
      ...args,
    ],
    env: { ...env, ...QUIET_ENV },
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
    // Starts a process group, which the tests' sites and browsers inherit.
    detached: true,
  }).spawn();
  const endGroup = guardProcessGroup(child.pid);
  let killTimer: ReturnType<typeof setTimeout> | undefined;
  const stop = () => {
    // On this signal, Deno names the running tests, even one that never yields.
    child.kill("SIGINT");
    killTimer = setTimeout(() => child.kill("SIGKILL"), EXIT_MS_MAX);
  };
  signal.addEventListener("abort", stop);
  const lines: string[] = [];
  const readLines = async (stream: ReadableStream<Uint8Array>) => {
    for await (const line of createInterface({ input: Readable.from(stream) })) {
      if (RESULT_LINE.test(line)) onResult();
      lines.push(line);
    }
  };
  const reading = Promise.all([readLines(child.stdout), readLines(child.stderr)]);
  const { success } = await child.status;
  signal.removeEventListener("abort", stop);
  clearTimeout(killTimer);
  await endGroup();
  await reading;

  const details = lines.filter((line) => !NOISE_LINES.some((noise) => noise.test(line))).join("\n")
    .trim();
  if (signal.aborted) return { counts: { ...NO_TESTS, failed: 1 }, details: describeHang(details) };
  const counts = readSummary(lines.join("\n"), success);
  return { counts, details: counts.failed > 0 ? details : "" };
}

/** Returns a function that kills a process group. The group also ends if this process does. */
function guardProcessGroup(id: number): () => Promise<void> {
  const program = import.meta.resolve("./end_process_group.ts");
  const guard = new Deno.Command(Deno.execPath(), {
    args: ["run", "--no-config", "--no-npm", "--allow-run", program, String(id)],
    env: QUIET_ENV,
    stdin: "piped",
    // Ctrl-C must not reach it.
    detached: true,
  }).spawn();
  return async () => {
    await guard.stdin.close();
    await guard.status;
  };
}

/** Replaces Deno's report of an interrupted run with what it means here. */
function describeHang(output: string): string {
  const [before, pending] = output.split("SIGINT The following tests were pending:");
  const hang = pending?.trim()
    ? `These tests hang, and the tests after them did not run:\n${pending.trim()}`
    : "A test file hangs outside its tests: while it loads, or in a hook.";
  return `${before}\n${hang}`.trim();
}
