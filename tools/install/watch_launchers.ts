/**
 * Notices when the command that the user started has ended. npx passes on only some signals, and no
 * process can pass on SIGKILL.
 */

const POLL_MS = 500;

/**
 * Calls `onEnd` once, when this process has lost its parent, or the npx that started it. Until then,
 * only `Deno.exit` ends this process.
 */
export function watchLaunchers(onEnd: () => void): void {
  const parentPid = Deno.ppid;
  let npxPid = Deno.env.get("npm_command") === "exec" ? findNpx(parentPid) : undefined;
  // Under `nohup`, closing the terminal signals all processes of the command, and ends only npx.
  Deno.addSignalListener("SIGHUP", () => npxPid = undefined);
  let wasNpxGone = false;
  const poll = (): void => {
    // npx counts as gone one round later, so that such a hang-up has time to arrive.
    if (Deno.ppid !== parentPid || (wasNpxGone && npxPid !== undefined)) return onEnd();
    wasNpxGone = npxPid !== undefined && hasEnded(npxPid);
    pollLater();
  };
  // Unlike `setTimeout`, this loads none of Node's modules.
  const pollLater = (): void => AbortSignal.timeout(POLL_MS).addEventListener("abort", poll);
  pollLater();
}

/** Searches a process and its ancestors. Returns undefined on systems without /proc. */
function findNpx(pid: number): number | undefined {
  const { stdout } = readStatus(pid);
  if (/^Name:\s+npm exec deno/m.test(stdout)) return pid;
  const parentPid = Number(/^PPid:\s+(\d+)/m.exec(stdout)?.[1]);
  return parentPid > 0 ? findNpx(parentPid) : undefined;
}

function hasEnded(pid: number): boolean {
  const { status, stdout } = readStatus(pid);
  // A zombie has ended too. If `cat` could not run, it has no status.
  return status === 1 || /^State:\s+Z/m.test(stdout);
}

/** Deno itself reads /proc only with all permissions. */
function readStatus(pid: number): { status: number | null; stdout: string } {
  try {
    const cat = new Deno.Command("/bin/cat", { args: [`/proc/${pid}/status`] }).outputSync();
    return { status: cat.code, stdout: new TextDecoder().decode(cat.stdout) };
  } catch {
    return { status: null, stdout: "" };
  }
}
