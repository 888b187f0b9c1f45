import { type OsSandbox, probeTool } from "./os_sandbox.ts";

export const LOWEST_NICENESS = 19;

/**
 * Gives a running child process the lowest priority, as far as the machine allows. It uses the
 * program that started the child, so the site needs no further permission. Never rejects.
 */
export async function lowerPriority(pid: number, { hasLimits }: OsSandbox): Promise<void> {
  // With limits, the child leads a process group and a session, which contain its whole sandbox.
  const command = hasLimits
    ? [
      "prlimit",
      "sh",
      "-c",
      `renice ${LOWEST_NICENESS} -g ${pid}; for _ in 1 2 3; do echo 19 >/proc/${pid}/autogroup && break; sleep 0.1; done`,
    ]
    : ["nice", "renice", String(LOWEST_NICENESS), "-p", String(pid)];
  await probeTool(command);
}
