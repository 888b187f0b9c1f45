import { setTimeout as sleep } from "node:timers/promises";
import type { Random } from "@/engine/world/random.ts";
import type { Cluster } from "./start_cluster.ts";

const SLUG = "lamport-clock";
const PROGRAMS = [
  { source: await Deno.readTextFile(`solutions/${SLUG}/solution.ts`), verdict: "passed" },
  ...Array(5).fill({ source: "export function create( {\n", verdict: "not gradable" }),
];
const LEARNERS = 3;
const PAUSE_MS = 300;
/** Learners then leave, so that nobody reaches a rate limit. */
const STEPS_PER_LEARNER = 20;
/** They also leave a process that is frozen. */
const REQUEST_MS_MAX = 3_000;
/** They submit no more than the graders can handle, even on a slow machine. */
const WAITING_MAX = 4;

/** Starts learners who read, save drafts and submit at any web process, until they are stopped. */
export function startLearners({ webs }: Cluster, random: Random) {
  /** The right verdict of each accepted submission, by id. */
  const accepted = new Map<string, string>();
  const statuses = new Map<number, number>();
  let [isStopped, waiting] = [false, 0];
  const visit = async () => {
    let [cookie, lastId] = ["", ""];
    const send = async (path: string, method = "GET", json?: unknown) => {
      const response = await fetch(random.pick(webs).url + path, {
        method,
        headers: { "content-type": "application/json", cookie },
        body: JSON.stringify(json),
        signal: AbortSignal.timeout(REQUEST_MS_MAX),
      });
      statuses.set(response.status, (statuses.get(response.status) ?? 0) + 1);
      cookie = response.headers.get("set-cookie")?.split(";")[0] ?? cookie;
      const text = await response.text();
      return response.ok && text.startsWith("{") ? JSON.parse(text) : undefined;
    };
    const steps = [
      () => send("/chapter/paxos"),
      () => send(lastId === "" ? "/progress" : `/api/submissions/${lastId}`),
      () => send(`/api/exercises/${SLUG}/draft`, "PUT", { source: `// ${random.unit()}` }),
      async () => {
        waiting = (await send("/healthz"))?.waiting ?? waiting;
        if (waiting > WAITING_MAX) return;
        const { source, verdict } = random.pick(PROGRAMS);
        const answer = await send("/api/submissions", "POST", { slug: SLUG, source });
        if (answer !== undefined) accepted.set(lastId = answer.id, verdict);
      },
    ];
    for (let step = 0; step < STEPS_PER_LEARNER && !isStopped; step++) {
      // A process that is frozen or was killed gives no answer, and has accepted nothing.
      await random.pick(steps)().catch(() => {});
      await sleep(PAUSE_MS);
    }
  };
  const learners = Array.from({ length: LEARNERS }, async () => {
    while (!isStopped) await visit();
  });
  const stop = async () => {
    isStopped = true;
    await Promise.all(learners);
  };
  return { accepted, statuses, stop, [Symbol.asyncDispose]: stop };
}
