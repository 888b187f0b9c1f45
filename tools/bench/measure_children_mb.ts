import { setTimeout as sleep } from "node:timers/promises";
import { requireProgram } from "./require_program.ts";

const SAMPLE_INTERVAL_MS = 200;

/** Runs some work, and returns the most memory that one of this process's descendants has used. */
export async function measureChildrenMb<Result>(
  work: () => Promise<Result>,
): Promise<{ result: Result; peakMb: number }> {
  await requireProgram("ps", "procps");
  let isDone = false;
  let peakMb = 0;
  const sample = async () => {
    for (; !isDone; await sleep(SAMPLE_INTERVAL_MS)) {
      peakMb = Math.max(peakMb, ...await listDescendantsMb());
    }
  };
  const [result] = await Promise.all([work().finally(() => isDone = true), sample()]);
  return { result, peakMb };
}

async function listDescendantsMb(): Promise<number[]> {
  const { stdout } = await new Deno.Command("ps", { args: ["-Ao", "pid=,ppid=,rss="] }).output();
  const rows = new TextDecoder().decode(stdout).trim().split("\n")
    .map((line) => line.trim().split(/\s+/).map(Number));
  const kilobytesByPid = new Map([[Deno.pid, 0]]);
  // The loop also visits the processes that it adds.
  for (const parent of kilobytesByPid.keys()) {
    for (const [pid, parentPid, kilobytes] of rows) {
      if (parentPid === parent) kilobytesByPid.set(pid, kilobytes);
    }
  }
  return [...kilobytesByPid.values()].map((kilobytes) => kilobytes / 1_024);
}
