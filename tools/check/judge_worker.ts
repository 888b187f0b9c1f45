/**
 * A worker that runs hidden suites with the project's own programs. It is a separate worker since
 * lockdown freezes all built-in objects.
 */
import "@/sandbox/inner/lockdown.ts";
import type { TestProgram } from "./grade_programs.ts";
import { judgeProgram } from "./judge_program.ts";

const workerScope = self as unknown as {
  onmessage: (event: MessageEvent<TestProgram>) => void;
  postMessage(complaints: string[]): void;
};

workerScope.onmessage = async ({ data }) => workerScope.postMessage(await judgeProgram(data));
