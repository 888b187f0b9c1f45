import { setTimeout as sleep } from "node:timers/promises";
import { SITE, type Visitor } from "@/tests/routes/repeats/visitor.ts";

/** The most CPU time that the site's main thread used while a request of each kind was pending. */
export interface Waits {
  pageMs: number;
  submissionMs: number;
}

/** Pause between two requests of the same kind. */
const PAUSE_MS = 25;
const PROGRAM = { slug: "gcounter", source: "export class GCounter {}" };

/** Measures how long a visitor waits for a page and for a submission while some work is going on. */
export async function watchWaits(
  pid: number,
  visitor: Visitor,
  work: () => Promise<unknown>,
): Promise<Waits> {
  let isDone = false;
  const repeat = async (send: () => Promise<Response>): Promise<number> => {
    await using clock = openCpuClock(pid);
    let longestMs = 0;
    do {
      const startMs = await clock.readMs();
      const response = await send();
      await response.arrayBuffer();
      if (!response.ok) throw new Error(`The other visitor got status ${response.status}`);
      longestMs = Math.max(longestMs, await clock.readMs() - startMs);
      await sleep(PAUSE_MS);
    } while (!isDone);
    return longestMs;
  };
  const [pageMs, submissionMs] = await Promise.all([
    repeat(() => visitor.browser.fetch(`${SITE}/notifications`)),
    repeat(() => visitor.send("POST", "/api/submissions", PROGRAM)),
    work().finally(() => isDone = true),
  ]);
  return { pageMs, submissionMs };
}

/** Reads the CPU time of a process's main thread. A shell does it: /proc would need all permissions. */
function openCpuClock(pid: number): AsyncDisposable & { readMs(): Promise<number> } {
  const script = `while read _; do read ns _ < /proc/${pid}/schedstat; echo $ns; done`;
  const shell = new Deno.Command("sh", { args: ["-c", script], stdin: "piped", stdout: "piped" })
    .spawn();
  const [input, output] = [shell.stdin.getWriter(), shell.stdout.getReader()];
  return {
    async readMs() {
      await input.write(new TextEncoder().encode("\n"));
      return Number(new TextDecoder().decode((await output.read()).value)) / 1e6;
    },
    async [Symbol.asyncDispose]() {
      await input.close();
      await output.cancel();
      await shell.status;
    },
  };
}
