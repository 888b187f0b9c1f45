/**
 * Stops a running sandbox, and continues it. This needs no help from the child process, which a
 * program may have taken over. The system call filter keeps it from leaving its process group.
 */
import { probeTool } from "./probe_os_sandbox.ts";
import { createToolEnv } from "./wrap_command.ts";

const PAUSE_MS_MAX = 10_000;

/**
 * Stops a process group. Like a sandbox's own command, this one begins with `prlimit`, so the site
 * needs no further permission.
 *
 * @returns the private memory of its processes in MB, or undefined if they have ended.
 */
export async function pauseSandbox(pid: number): Promise<number | undefined> {
  const script = `kill -s STOP -- -${pid} && grep -hsE '^(NSpgid|RssAnon):' /proc/[0-9]*/status`;
  const { stdout } = await new Deno.Command("prlimit", {
    args: ["sh", "-c", script],
    clearEnv: true,
    env: createToolEnv(),
    stdin: "null",
    signal: AbortSignal.timeout(PAUSE_MS_MAX),
  }).output();
  const member = new RegExp(`^NSpgid:\\t${pid}\\b.*\\nRssAnon:\\s+(\\d+) kB`, "gm");
  const sizesKb = [...new TextDecoder().decode(stdout).matchAll(member)].map(([, kb]) =>
    Number(kb)
  );
  return sizesKb.length === 0 ? undefined : sizesKb.reduce((sum, kb) => sum + kb) / 1_024;
}

/** Continues a process group. Returns false if it may still be stopped. */
export async function resumeSandbox(pid: number): Promise<boolean> {
  // `kill` fails only if the processes have ended.
  return (await probeTool(["prlimit", "sh", "-c", `kill -s CONT -- -${pid} || true`])).works;
}
