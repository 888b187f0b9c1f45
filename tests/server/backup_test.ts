/** Backups of a running site, and of one that is killed meanwhile. */
import assert from "node:assert/strict";
import { openDatabase } from "@/server/db/open_database.ts";
import { enqueueSubmission } from "@/server/submissions/queue/queue.ts";
import { createTaskCommand, runTask } from "./run_task.ts";
import { startSite, type TestSite } from "./start_site.ts";

async function withFolder(body: (folder: string) => Promise<void>): Promise<void> {
  const folder = await Deno.makeTempDir();
  try {
    await body(folder);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

const command = (name: string, args: readonly string[], dataDir: string) =>
  createTaskCommand(name, args, { DATA_DIR: dataDir });
const run = (name: string, args: readonly string[], dataDir: string) =>
  runTask(name, args, { DATA_DIR: dataDir });

interface StoredSubmission {
  readonly id: string;
  readonly cookie: string;
  readonly source: string;
}

async function submit(site: TestSite, source: string): Promise<StoredSubmission> {
  const response = await fetch(`${site.url}/api/submissions`, {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ slug: "vector-clock", source }),
  });
  assert.equal(response.status, 201);
  const cookie = response.headers.get("set-cookie")!.split(";")[0];
  return { ...await response.json(), cookie, source };
}

/** Submits programs of new learners until the test stops it. */
function keepSubmitting(site: TestSite) {
  let isOver = false;
  let count = 0;
  const submitting = (async () => {
    // These programs do not parse, so grading takes little time.
    while (!isOver) await submit(site, `export function (${count++}${"x".repeat(20_000)}`);
  })();
  return {
    count: () => count,
    stop: async () => {
      isOver = true;
      await submitting;
    },
  };
}

Deno.test("a backup of a running site contains everything acknowledged before it started", () =>
  withFolder(async (folder) => {
    const [backup, restored] = [`${folder}/backup.tar`, `${folder}/restored`];
    const site = await startSite();
    const before = await Promise.all(
      Array.from({ length: 20 }, (_, index) => submit(site, `export function (${index}`)),
    );
    const load = keepSubmitting(site);

    const backupRun = await run("backup", [backup], site.dataDir);
    const duringBackup = load.count();
    await load.stop();
    const inUse = await run("restore", [backup, "--replace"], site.dataDir);
    assert.equal((await fetch(`${site.url}/healthz`)).status, 200);
    assert.equal(await site.stop(), 0);
    const restoreRun = await run("restore", [backup], restored);
    const restoredSite = await startSite(restored);

    assert.equal(backupRun.code, 0, backupRun.output);
    assert.ok(duringBackup > 0);
    assert.equal(inUse.code, 1);
    assert.match(inUse.output, /^A running site uses .*: stop it first\n$/);
    assert.equal(restoreRun.code, 0, restoreRun.output);
    for (const { id, cookie, source } of before) {
      // The old site signed this cookie, so a valid response shows that the key was restored too.
      const response = await fetch(`${restoredSite.url}/api/submissions/${id}`, {
        headers: { cookie },
      });
      assert.equal(response.status, 200);
      assert.equal((await response.json()).source, source);
    }
    const teaching = await fetch(`${restoredSite.url}/teach/open`, {
      method: "POST",
      headers: { Origin: restoredSite.url },
      body: new URLSearchParams({ token: site.token }),
      redirect: "manual",
    });
    await teaching.body?.cancel();
    assert.match(teaching.headers.get("set-cookie") ?? "", /^session=/);
    assert.equal(await restoredSite.stop(), 0);
  }));

/** Recognizes each stage of a backup by the files in its folder. */
const STAGES: Readonly<Record<string, (names: readonly string[]) => boolean>> = {
  "it has begun": (names) => names.length > 0,
  "the database is being copied": (names) =>
    names.some((name) => name.endsWith("/truthlab.sqlite")),
  "the archive is being written": (names) => names.some((name) => name.endsWith(".tar")),
};

for (const [stage, isReached] of Object.entries(STAGES)) {
  Deno.test(`a backup that is killed when ${stage} leaves no incomplete file under its name`, () =>
    withFolder(async (folder) => {
      const [dataDir, target] = [`${folder}/data`, `${folder}/backups`];
      await Deno.mkdir(dataDir);
      await Deno.mkdir(target);
      await fillDatabase(dataDir);
      const child = (await command("backup", [`${target}/one.tar`], dataDir)).spawn();
      let isOver = false;
      const ended = child.output().finally(() => isOver = true);

      while (!isOver && !isReached(await listBelow(target))) {
        // Check again without a delay, since each stage is short.
      }
      try {
        child.kill("SIGKILL");
      } catch {
        // The process has already ended, but its output has not resolved yet.
      }
      await ended;

      // On a slow machine the backup may be complete before it is killed.
      if (!(await listBelow(target)).includes("one.tar")) {
        const secondBackup = await run("backup", [`${target}/one.tar`], dataDir);
        assert.equal(secondBackup.code, 0, secondBackup.output);
      }
      const restoreRun = await run("restore", [`${target}/one.tar`], `${folder}/restored`);
      assert.equal(restoreRun.code, 0, restoreRun.output);
    }));
}

/** Adds enough data that copying it takes a while. */
async function fillDatabase(dataDir: string): Promise<void> {
  const db = await openDatabase(dataDir);
  const commonFields = { learnerId: "ada", learnerName: "Ada", slug: "x", createdAt: "" };
  for (let index = 0; index < 60; index++) {
    await enqueueSubmission(db, {
      id: `s${index}`,
      source: "x".repeat(1_000_000),
      ...commonFields,
    });
  }
  await db.destroy();
}

async function listBelow(folder: string): Promise<string[]> {
  const names: string[] = [];
  for await (const { name, isDirectory } of Deno.readDir(folder)) {
    names.push(name);
    if (!isDirectory) continue;
    try {
      for await (const inner of Deno.readDir(`${folder}/${name}`)) {
        names.push(`${name}/${inner.name}`);
      }
    } catch (error) {
      // The file was deleted in the meantime.
      if (!(error instanceof Deno.errors.NotFound)) throw error;
    }
  }
  return names;
}
