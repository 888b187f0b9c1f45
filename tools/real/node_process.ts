import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { CheckCommand } from "../exercise/start_public_checks.ts";
import type { Instruction, Report } from "./protocol.ts";

const START_MS_MAX = 120_000;
const ERROR_OUTPUT_LENGTH_MAX = 2_000;

/** Returns the command that starts `tools/real/node/main.ts`, with its files in a folder. */
export type NodeCommand = (folder: string) => CheckCommand;

/** The process of a node, as the command sees it. */
export class NodeProcess {
  /** Resolves when the process has ended, and all its reports are passed on. */
  readonly closed: Promise<void>;
  readonly #child: ChildProcessWithoutNullStreams;

  /** Starts the process. If it cannot start, or ends without a signal, it reports a failure. */
  constructor({ program, args, env }: CheckCommand, onReport: (report: Report) => void) {
    const child = this.#child = spawn(program, args, { env, stdio: "pipe" });
    const fail = (message: string) =>
      onReport({ kind: "failure", failure: { verdict: "our fault", message } });
    const startTimer = setTimeout(fail, START_MS_MAX, "The process did not start in time");
    let errorOutput = "";
    child.stderr.on("data", (part) => {
      errorOutput = (errorOutput + part).slice(0, ERROR_OUTPUT_LENGTH_MAX);
    });
    // An instruction may cross the end of the process.
    child.stdin.on("error", () => {});
    createInterface({ input: child.stdout }).on("line", (line) => {
      const report: Report = JSON.parse(line);
      if (report.kind !== "output") clearTimeout(startTimer);
      onReport(report);
    });
    this.closed = new Promise<void>((resolve) => {
      child.on("error", (error) => {
        fail(`The process cannot start: ${error.message}`);
        resolve();
      });
      child.on("close", (code, signal) => {
        // V8 aborts when it runs out of memory.
        const hasCrashed = signal === null ? !child.killed : errorOutput !== "";
        if (hasCrashed) fail(`The process ended with ${signal ?? code}.\n${errorOutput.trim()}`);
        resolve();
      });
    }).finally(() => clearTimeout(startTimer));
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  instruct(instruction: Instruction): void {
    this.#child.stdin.write(`${JSON.stringify(instruction)}\n`);
  }

  kill(): void {
    this.#child.kill("SIGKILL");
  }
}

/** Returns the options with which Deno lets a node use its folder and the loopback network. */
export function listNodePermissions(folder: string): string[] {
  const files = [`--allow-read=${folder}`, `--allow-write=${folder}`];
  // SES reads environment variables.
  return ["--no-prompt", "--allow-env", "--allow-net=127.0.0.1", ...files];
}
