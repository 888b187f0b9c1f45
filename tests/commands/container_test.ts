import assert from "node:assert/strict";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { killProcess } from "@/tests/support/list_processes.ts";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";
import { type Container, startContainer } from "./start_container.ts";

/** An exercise with a quick suite. */
const SLUG = "byzantine-generals";
const { hasNamespaces } = await detectOsSandbox();

/** Submits a program, and returns its verdict. */
async function grade({ url }: Container, source: string): Promise<string | undefined> {
  const signal = AbortSignal.timeout(PATIENCE_MS);
  const response = await fetch(`${url}/api/submissions`, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ slug: SLUG, source }),
    signal,
  });
  const { id } = await response.json();
  const cookie = response.headers.get("Set-Cookie")!.split(";")[0];
  const events = await fetch(`${url}/api/submissions/${id}/events`, {
    headers: { cookie },
    signal,
  });
  return (await events.text()).match(/"verdict":"([^"]+)"/)?.[1];
}

/** Kills a child process, as the kernel does if there is too little memory. */
async function killChild({ processes, pid }: Container): Promise<void> {
  const child = (await processes()).find(({ parent }) => parent === pid);
  if (child !== undefined) await killProcess(child.pid);
}

Deno.test({
  name:
    "a container grades many submissions and leaves no process behind, killed children included",
  ignore: !hasNamespaces,
  fn: async () => {
    // With the deep check, `killChild` could pick its process instead of one that grades.
    const site = await startContainer({ SUBMISSIONS_PER_MINUTE: "1000", DEEP_CHECK: "0" });
    const solution = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);
    try {
      for (let round = 0; round < 4; round++) {
        const graded = [solution, "export function (", "export function ("].map((source) =>
          grade(site, source)
        );
        await killChild(site);
        assert.deepEqual(await Promise.all(graded), ["passed", "not gradable", "not gradable"]);
      }

      // An orphan is a zombie until the init process has noticed it.
      await waitUntil("no orphan is left", async () => (await site.leftBehind()).length === 0);
    } finally {
      await site.stop();
    }
  },
});
