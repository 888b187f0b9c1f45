import { NO_TESTS, type TestCounts } from "./test_counts.ts";

/** A command of Deno that counts as one test. */
export interface Step {
  readonly name: string;
  readonly args: readonly string[];
  /** How to fix a failure. */
  readonly repair: string;
}

export async function runStep({ name, args, repair }: Step): Promise<TestCounts> {
  const { success } = await new Deno.Command(Deno.execPath(), {
    args: [...args],
    stdin: "null",
    stdout: "inherit",
    stderr: "inherit",
  }).spawn().status;
  console.log(success ? `${name}: ok` : `${name}: FAILED: ${repair}`);
  return success ? { ...NO_TESTS, passed: 1 } : { ...NO_TESTS, failed: 1 };
}
