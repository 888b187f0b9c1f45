/** Tests the site as the course tests Raft: with seeded faults under steady work. */
import assert from "node:assert/strict";
import { Random } from "@/engine/world/random.ts";
import { openDatabase } from "@/server/db/open_database.ts";
import { countUngradedSubmissions } from "@/server/submissions/queue/queue.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { type Cluster, type Member, startCluster } from "./start_cluster.ts";
import { startLearners } from "./start_learners.ts";

/** Number of faults. Use `FAULTS=300` for a thorough run. */
const FAULT_COUNT = Number(Deno.env.get("FAULTS") ?? 8);
/** Seed for the faults and their victims. It cannot fix the timing of real processes. */
const SEED = Number(Deno.env.get("FAULT_SEED") ?? 1);

/** Must strike before its first `await`, since its moment may be in the middle of a transaction. */
type Fault = (victim: Member, cluster: Cluster) => Promise<void>;

const FAULTS: Record<string, Fault> = {
  "cut connections": ({ cable }) => Promise.resolve(cable.cut()),
  "restart the database": (_, { database }) => database.restart("SIGINT"),
  "crash the database": (_, { database }) => database.restart("SIGQUIT"),
  async "kill"({ process, startAgain }) {
    await process.kill();
    await startAgain();
  },
  async "stop"({ process, startAgain }) {
    assert.equal(await process.stop(), 0, process.printed().slice(-2_000));
    await startAgain();
  },
  async "freeze"(victim, cluster) {
    victim.process.signal("SIGSTOP");
    await waitUntilHealthy(cluster, victim);
    victim.process.signal("SIGCONT");
  },
  "lose the network": ({ cable }) => Promise.resolve(cable.silence()),
};
/** These take 10 to 20 seconds, so after the first round they are rare. */
const SLOW_FAULTS = ["freeze", "lose the network"];

/** Waits until the web processes store new data. */
async function waitUntilHealthy(cluster: Cluster, except?: Member): Promise<void> {
  for (const { url, name } of cluster.webs.filter((web) => web !== except)) {
    await waitUntil(`${name} stores data`, async () => {
      cluster.assertAllRunning();
      const response = await fetch(`${url}/api/exercises/gcounter/draft`, {
        method: "PUT",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ source: "" }),
        signal: AbortSignal.timeout(60_000),
      }).catch(() => undefined);
      await response?.body?.cancel();
      return response?.ok;
    });
  }
}

async function strikeInTransaction(strike: () => Promise<void>, victim: Member, statement: number) {
  let struck: Promise<void> | undefined;
  victim.cable.setTrap(statement, () => (struck = strike()).catch(() => {}));
  await waitUntil(`${victim.name} is in a transaction`, () => struck !== undefined);
  await struck;
}

Deno.test(`after ${FAULT_COUNT} faults, each accepted submission has its one verdict`, async (t) => {
  const random = new Random(SEED, "faults");
  await using cluster = await startCluster();
  await using learners = startLearners(cluster, new Random(SEED, "learners"));
  const names = Object.keys(FAULTS);
  const quickNames = names.filter((name) => !SLOW_FAULTS.includes(name));
  for (let index = 0; index < FAULT_COUNT; index++) {
    const name = names[index] ?? random.pick(random.unit() < 0.1 ? SLOW_FAULTS : quickNames);
    const victim = random.pick(cluster.members);
    const statement = random.pick(index < names.length ? [1, 2] : [0, 1, 2, 3, 5]);
    const moment = statement === 0 ? "at any time" : `at statement ${statement} of a transaction`;
    const hasPassed = await t.step(`${index + 1}: ${name}, ${victim.name}, ${moment}`, async () => {
      const strike = () => FAULTS[name](victim, cluster);
      await (statement === 0 ? strike() : strikeInTransaction(strike, victim, statement));
      await waitUntilHealthy(cluster);
    });
    if (!hasPassed) return;
  }
  await waitUntil("a submission is accepted", () => learners.accepted.size > 0);
  await learners.stop();

  const db = await openDatabase("", cluster.database.url);
  await waitUntil("all is graded", async () => await countUngradedSubmissions(db) === 0);
  const rows = await db.selectFrom("verdicts").select(["submission_id", "verdict"]).execute();
  await db.destroy();
  const log = cluster.members.flatMap(({ processes }) => processes.map((each) => each.printed()))
    .join("\n");
  const gradedIds = [...log.matchAll(/"event":"graded","submission":"(\w+)"/g)].map(([, id]) => id);

  cluster.assertAllRunning();
  assert.ok(gradedIds.length > 0);
  for (const [id, verdict] of learners.accepted) {
    const verdicts = rows.filter((row) => row.submission_id === id).map((row) => row.verdict);
    assert.deepEqual(verdicts, [verdict], id);
  }
  assert.equal(new Set(gradedIds).size, gradedIds.length, "a submission was graded twice");
  assert.deepEqual(log.match(/^.*"status":500.*$/gm), null);
  assert.deepEqual([...learners.statuses.keys()].filter((code) => code >= 300 && code !== 503), []);
  for (const { url } of cluster.webs) {
    await waitUntil("the site is healthy", async () => {
      const { ok, warning } = await (await fetch(`${url}/healthz`)).json();
      return ok && warning === undefined;
    });
  }
});
