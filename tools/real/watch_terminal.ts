import { closeSync, readFileSync } from "node:fs";
import process from "node:process";
import { isatty } from "node:tty";

const POLL_MS = 500;

/**
 * Calls `onLost` if the terminal is closed, or if its shell takes it back because a parent such as
 * npx was killed. Neither has to come with a signal. Returns a function that ends the watch.
 */
export function watchTerminal(onLost: () => void): () => void {
  const parentPid = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid !== parentPid || isInBackground()) onLost();
  }, POLL_MS);
  process.stdin.on("end", onLost).on("error", onLost);
  // At its exit, Node restores the terminal's modes, and aborts if the terminal has been closed.
  const terminals = "Deno" in globalThis ? [] : [0, 1, 2].filter(isatty);
  process.once("exit", () => terminals.filter((fd) => !isatty(fd)).forEach((fd) => closeSync(fd)));
  return () => clearInterval(timer);
}

/** On Linux, a shell stands between npx and this process, and outlives npx. */
function isInBackground(): boolean {
  // Deno reads /proc only with all permissions.
  if (process.platform !== "linux" || "Deno" in globalThis) return false;
  try {
    // The fields after the program's name: see proc_pid_stat(5).
    const fields = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)!.split(" ");
    const [, , group, , , foregroundGroup] = fields.map(Number);
    return foregroundGroup > 0 && foregroundGroup !== group;
  } catch {
    return false;
  }
}
