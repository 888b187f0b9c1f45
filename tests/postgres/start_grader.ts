import {
  collectOutput,
  computeTaskPermissions,
  PRIORITY_FLAGS,
  type TestSite,
} from "@/tests/server/start_site.ts";

/** A process of `deno task grader`. */
export interface GraderProcess extends Pick<TestSite, "pid" | "printed" | "hasEnded" | "signal"> {
  /** Resolves when the output matches. */
  until(pattern: RegExp): Promise<unknown>;
  /** Stops it gracefully, so that it releases its submissions, and resolves with its exit code. */
  stop(): Promise<number>;
  /** Kills it. */
  kill(): Promise<void>;
}

/** Starts a grader with the settings of a site, and waits until it is ready. */
export async function startGrader(
  settings: Readonly<Record<string, string>>,
): Promise<GraderProcess> {
  const env = { NO_COLOR: "1", DEEP_CHECK: "0", ...settings };
  const permissions = await computeTaskPermissions("grader", env);
  const process = new Deno.Command(Deno.execPath(), {
    args: ["run", "--no-prompt", ...permissions, ...PRIORITY_FLAGS, "tools/grader.ts"],
    env,
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
  }).spawn();
  const output = collectOutput(process);
  const end = async (signal: Deno.Signal) => {
    process.kill(signal);
    const { code } = await process.status;
    await output.ended;
    return code;
  };
  await output.find(/^Grading\./m);
  return {
    pid: process.pid,
    until: output.find,
    printed: output.text,
    hasEnded: output.hasEnded,
    signal: (signal) => process.kill(signal),
    stop: () => end("SIGTERM"),
    kill: async () => void await end("SIGKILL"),
  };
}
