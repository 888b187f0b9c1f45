import assert from "node:assert/strict";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { ChildPool } from "./child_pool.ts";
import { detectOsSandbox, findCodeCacheFolder } from "./os_sandbox.ts";

/** Behaves like the real child process: takes one job, or exits when its input ends without one. */
const CHILD = `
const chunks = [];
for await (const chunk of Deno.stdin.readable) { chunks.push(...chunk); if (chunk.includes(10)) break; }
const text = new TextDecoder().decode(new Uint8Array(chunks)).trim();
if (text === "") Deno.exit(0);
const { nonce } = JSON.parse(text);
const accepted = JSON.stringify({ nonce, kind: "accepted" }) + "\\n";
Deno.stdout.writeSync(new TextEncoder().encode(accepted));
setTimeout(() => {}, 60_000);
`;

const JOB = { nonce: "n", slug: "x", source: "", seed: 1 };

Deno.test("ChildPool.close() ends child processes at any moment of their start", async () => {
  const bundle = await Deno.makeTempFile({ suffix: ".js" });
  await Deno.writeTextFile(bundle, CHILD);
  const options = { osSandbox: await detectOsSandbox(), deno: Deno.execPath(), bundle };
  try {
    for (let turn = 0; turn < 12; turn++) {
      const pool = new ChildPool(options, 2);
      const running = pool.run(JOB);
      // Wait a little longer in each round, to hit different moments.
      for (let tick = 0; tick < turn; tick++) await new Promise((next) => setTimeout(next));

      await pool.close();

      assert.equal((await running).kind, "abandoned");
    }
  } finally {
    await Deno.remove(bundle);
  }
});

/**
 * Script of a child process that answers with its process id, and with the number of jobs that the
 * process has handled.
 */
const REPORTING_CHILD = CHILD.replace(
  "setTimeout(() => {}, 60_000);",
  `
globalThis.jobs = (globalThis.jobs ?? 0) + 1;
const reason = [Deno.pid, globalThis.jobs].join();
const answer = JSON.stringify({ nonce, kind: "not gradable", reason }) + "\\n";
Deno.stdout.writeSync(new TextEncoder().encode(answer));
Deno.exit(0);
`,
);

Deno.test("ChildPool starts a new child process for each job", async () => {
  const bundle = await Deno.makeTempFile({ suffix: ".js" });
  await Deno.writeTextFile(bundle, REPORTING_CHILD);
  // Do not use namespaces: in its own namespace, every process would have the same id.
  const osSandbox = { hasLimits: false, hasNamespaces: false };
  const pool = new ChildPool({ osSandbox, deno: Deno.execPath(), bundle }, 2);
  try {
    const together = await Promise.all([1, 2, 3, 4].map(() => pool.run(JOB)));
    const after = [await pool.run(JOB), await pool.run(JOB)];

    const reasons = [...together, ...after].map((ending) => (ending as { reason: string }).reason);
    const [pids, jobs] = [0, 1].map((place) => reasons.map((text) => text.split(",")[place]));
    assert.equal(new Set(pids).size, 6);
    assert.deepEqual(new Set(jobs), new Set(["1"]));
  } finally {
    await pool.close();
    await Deno.remove(bundle);
  }
});

Deno.test("ChildPool gives no job to a child process that died while it was waiting", async () => {
  const bundle = await Deno.makeTempFile({ suffix: ".js" });
  await Deno.writeTextFile(bundle, "Deno.exit(1);");
  const osSandbox = { hasLimits: false, hasNamespaces: false };
  const pool = new ChildPool({ osSandbox, deno: Deno.execPath(), bundle }, 1);
  try {
    // The waiting child process may die before or after it gets the job. The program is not at
    // fault.
    const ending = await pool.run(JOB);

    assert.equal(ending.kind, "not started");
  } finally {
    await pool.close();
    await Deno.remove(bundle);
  }
});

Deno.test("ChildPool.fault is set while no child process can start", async () => {
  const folder = await Deno.makeTempDir();
  const bundle = `${folder}/child.js`;
  const osSandbox = { hasLimits: false, hasNamespaces: false };
  const pool = new ChildPool({ osSandbox, deno: Deno.execPath(), bundle }, 1);
  try {
    assert.equal((await pool.run(JOB)).kind, "not started");
    assert.notEqual(pool.fault, undefined);

    await Deno.writeTextFile(bundle, CHILD);

    // The pool tries again by itself, and has no event for that.
    await waitUntil("the fault is gone", () => pool.fault === undefined);
  } finally {
    await pool.close();
    await Deno.remove(folder, { recursive: true });
  }
});

Deno.test("only a part of a suite in WebAssembly gets a child process for brief jobs", async () => {
  const folder = await Deno.makeTempDir();
  const bundle = `${folder}/child.js`;
  await Deno.writeTextFile(bundle, REPORTING_CHILD);
  const osSandbox = { hasLimits: false, hasNamespaces: false };
  const pool = new ChildPool({ osSandbox, deno: Deno.execPath(), bundle }, 0);
  const hasBriefCache = async (job: object) => {
    await pool.run({ ...JOB, ...job });
    return [...Deno.readDirSync(findCodeCacheFolder(bundle))].some(({ name }) => name === "brief");
  };
  const image = new Uint8Array();

  const answers = [
    await hasBriefCache({ image }),
    await hasBriefCache({ confirm: {} }),
    await hasBriefCache({ image, confirm: {} }),
  ];

  await pool.close();
  await Deno.remove(folder, { recursive: true });
  assert.deepEqual(answers, [false, false, true]);
});

Deno.test("a pool with `warmMs` keeps processes ready only after a job", async () => {
  const bundle = await Deno.makeTempFile({ suffix: ".js" });
  await Deno.writeTextFile(bundle, REPORTING_CHILD);
  const osSandbox = { hasLimits: false, hasNamespaces: false };
  const countStarts = async (warmMs: number) => {
    const pool = new ChildPool({ osSandbox, deno: Deno.execPath(), bundle }, 2, warmMs);
    const counts = [pool.counts.started];
    while (counts.length < 3) counts.push(await pool.run(JOB).then(() => pool.counts.started));
    await pool.close();
    return counts;
  };

  const [stillWarm, cooled] = [await countStarts(3_600_000), await countStarts(0)];

  await Deno.remove(bundle);
  assert.deepEqual([stillWarm, cooled], [[0, 3, 4], [0, 3, 6]]);
});
