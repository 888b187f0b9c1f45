/** Measures a running sandbox from outside, since a program that is stuck reports nothing. */
import { createToolEnv, type OsSandbox } from "./wrap_command.ts";

/** Linux reports CPU time in hundredths of a second. */
const TICK_MS = 10;
const MEASURE_MS_MAX = 10_000;

interface ProcessTime {
  readonly pid: number;
  readonly parent: number;
  readonly cpuMs: number;
}

/**
 * Returns the CPU time of a process and its descendants. Undefined if this machine cannot tell, as
 * on macOS.
 */
export async function measureCpuMs(
  pid: number,
  { hasLimits, hasCpuLimit }: OsSandbox,
): Promise<number | undefined> {
  if (Deno.build.os !== "linux" || !(hasLimits || hasCpuLimit)) return undefined;
  const processes = await listProcesses(hasLimits ? "prlimit" : "nice");
  const sum = (members: ProcessTime[]): number =>
    members.reduce(
      (ms, { pid, cpuMs }) => ms + cpuMs + sum(processes.filter(({ parent }) => parent === pid)),
      0,
    );
  return sum(processes.filter((process) => process.pid === pid));
}

/**
 * Deno needs all permissions to read /proc, so a shell does it.
 *
 * @param launcher the program that starts sandboxes, which the site may run.
 */
async function listProcesses(launcher: string): Promise<ProcessTime[]> {
  const { stdout } = await new Deno.Command(launcher, {
    // grep starts each line with its file, so a line break in a process's name can forge nothing.
    args: ["sh", "-c", "cd /proc && grep -Has '' [0-9]*/stat"],
    clearEnv: true,
    env: createToolEnv(),
    stdin: "null",
    signal: AbortSignal.timeout(MEASURE_MS_MAX),
  }).output();
  return new TextDecoder().decode(stdout).split("\n").flatMap((line) => {
    // Fields 4, 14 and 15 of proc_pid_stat(5). The name before them may contain anything.
    const [, pid, parent, user, system] =
      line.match(/^(\d+)\/stat:.*\) \S (\d+)(?: \S+){9} (\d+) (\d+) /s)?.map(Number) ?? [];
    return pid === undefined ? [] : [{ pid, parent, cpuMs: (user + system) * TICK_MS }];
  });
}
