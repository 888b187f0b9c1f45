import { findTestProgram, TEST_PROGRAMS } from "../test/test_programs.ts";
import { MissingProgramError } from "./require_program.ts";

/**
 * Runs a program that drives Chromium, and returns the JSON that it prints. It gets a process of its
 * own, since the browser's driver needs more permissions than benchmarks have.
 */
export async function runInBrowser<Result>(program: string, ...args: string[]): Promise<Result> {
  const chromium = await findTestProgram(TEST_PROGRAMS.chromium);
  if ("advice" in chromium) throw new MissingProgramError(chromium.advice);
  const permissions = ["read", "write", "env", "run", "net=127.0.0.1", "sys"];
  const { stdout, stderr, success } = await new Deno.Command(Deno.execPath(), {
    args: [
      "run",
      "--cached-only",
      ...permissions.map((name) => `--allow-${name}`),
      program,
      ...args,
    ],
    env: { [TEST_PROGRAMS.chromium.variable]: chromium.path },
    stdin: "null",
  }).output();
  if (!success) throw new Error(new TextDecoder().decode(stderr).trim());
  return JSON.parse(new TextDecoder().decode(stdout));
}
