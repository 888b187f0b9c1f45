/** Reads a process's use of resources through `cat`, since /proc would need all permissions. */
import { runProgram } from "./run_program.ts";

/** Linux reports 100 ticks per second to programs. */
const MS_PER_TICK = 10;

/** Returns the CPU time that a process has used so far. */
export async function readCpuMs(pid: number): Promise<number> {
  // Skip the process's name in parentheses, which may contain spaces. The CPU times utime and stime
  // are in ticks: see proc_pid_stat(5).
  const fields = (await runProgram(["cat", `/proc/${pid}/stat`])).split(") ").at(-1)!.split(" ");
  return (Number(fields[11]) + Number(fields[12])) * MS_PER_TICK;
}

/** Returns the CPU time of the whole machine. A sandbox does not pass its own on to its parent. */
export async function readMachineCpuMs(): Promise<number> {
  const [, user, nice, system] = (await runProgram(["cat", "/proc/stat"])).split(/\s+/).map(Number);
  return (user + nice + system) * MS_PER_TICK;
}

/** Returns the resident memory of a process. */
export async function readMemoryMb(pid: number): Promise<{ now: number; peak: number }> {
  const status = await runProgram(["cat", `/proc/${pid}/status`]);
  const read = (pattern: RegExp) => Number(status.match(pattern)![1]) / 1_024;
  return { now: read(/^VmRSS:\s*(\d+)/m), peak: read(/^VmHWM:\s*(\d+)/m) };
}
