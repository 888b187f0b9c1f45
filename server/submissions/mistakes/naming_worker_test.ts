import assert from "node:assert/strict";
import { describeMistakeOf } from "@/server/classes/mistakes/class_mistakes.ts";
import type { Database } from "@/server/db/schema.ts";
import { explainLastStatement } from "@/tests/support/storage/explain_query.ts";
import { type GradedProgram, storeGraded } from "@/tests/support/storage/store_graded.ts";
import { rejectRows } from "@/tests/support/storage/reject_rows.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import { GradingAbortedError } from "../grader/grader.ts";
import { markSlow } from "../queue/leases.ts";
import { enqueueSubmission } from "../queue/queue.ts";
import { leaseNamingJob } from "./naming_queue.ts";
import { NamingWorker } from "./naming_worker.ts";

const slug = "gcounter";

/** Creates a worker whose grader takes a program's source for its family, or for its error. */
function createWorker(db: Database, { version = "1", does = "forgets" } = {}) {
  const sources: string[] = [];
  const families = [{ id: "forgets", does, mutants: [] }];
  const worker = new NamingWorker({
    db,
    root: Deno.cwd(),
    log: () => {},
    readFamilies: (name) => Promise.resolve(name === slug ? { version, families } : undefined),
    grader: {
      slugs: [slug, "paxos", "pncounter"],
      findStage: () => Promise.resolve(2),
      nameMistake(_, source) {
        sources.push(source);
        return source === "died" || source === "abandoned"
          ? Promise.reject(new GradingAbortedError(source, ""))
          : Promise.resolve(source === "forgets" ? source : undefined);
      },
    },
  });
  const work = async (nowMs = 0) => {
    for (let step = 0; step < 6; step++) await worker.nameNext(nowMs);
  };
  return { sources, work };
}

function submit(db: Database, learnerId: string, source: string, rest?: Partial<GradedProgram>) {
  return storeGraded(db, { learnerId, slug, source, failed: ["order"], ...rest });
}

async function readNames(db: Database): Promise<string[]> {
  const rows = await db.selectFrom("mistakes").orderBy("submission_id").selectAll().execute();
  return rows.map((row) => `${row.learner_id} ${row.state} ${row.does}`);
}

Deno.test("NamingWorker runs only the latest failed programs, the newest first, and equal ones once", () =>
  withDatabase(async (db) => {
    const { sources, work } = createWorker(db);
    await submit(db, "ada", "replaced");
    await submit(db, "ada", "forgets");
    await submit(db, "bob", "forgets");
    await submit(db, "cyd", "strange");
    await submit(db, "dan", "no families", { slug: "paxos" });
    await submit(db, "eve", "{", { verdict: "not gradable", failed: [] });
    await work();
    await submit(db, "fay", "forgets");
    await submit(db, "gus", "strange");
    await work();

    assert.deepEqual(sources, ["strange", "forgets"]);
    assert.deepEqual(await readNames(db), [
      ...["ada done forgets", "bob done forgets", "cyd done null", "dan done null"],
      ...["eve queued null", "fay done forgets", "gus done null"],
    ]);
  }));

Deno.test("NamingWorker knows the starter in each language, however an editor saved it", () =>
  withDatabase(async (db) => {
    const { sources, work } = createWorker(db);
    const starter = await Deno.readTextFile(`exercises/${slug}/starter.ts`);
    const python = await Deno.readTextFile(`exercises/${slug}/python/starter.py`);
    await submit(db, "ada", `\uFEFF${starter.replaceAll("\n", " \t\r\n")}\n`);
    const id = await submit(db, "bob", python.trimEnd().replaceAll("\n", "\r"));
    await db.updateTable("submissions").set({ language: "python" }).where("id", "=", id).execute();
    await submit(db, "cyd", `${starter}let count;`);

    await work();

    const rows = await db.selectFrom("mistakes").orderBy("learner_id").selectAll().execute();
    assert.deepEqual(rows.map((row) => row.is_starter), [1, 1, 0]);
    assert.equal(sources.length, 1);
  }));

Deno.test("NamingWorker knows a program that is unchanged from the earlier part", () =>
  withDatabase(async (db) => {
    await submit(db, "ada", "grows\r\n", { verdict: "passed", failed: [] });
    await submit(db, "bob", "counts", { verdict: "passed", failed: [] });
    const untouched = await submit(db, "ada", "grows\n", { slug: "pncounter" });
    const changed = await submit(db, "bob", "counts down", { slug: "pncounter" });

    await createWorker(db).work();

    assert.match(await describeMistakeOf(db, untouched, 1), /^is unchanged from the previous part/);
    assert.match(await describeMistakeOf(db, changed, 1), /^breaks the promise/);
  }));

Deno.test("NamingWorker stores the stage, also of an equal program and of one that ran out", () =>
  withDatabase(async (db) => {
    const { work } = createWorker(db);
    for (const id of ["ada", "bob"]) {
      await submit(db, id, "endless", { slug: "paxos", verdict: "ran out", failed: [] });
      await work();
    }

    const rows = await db.selectFrom("mistakes").select("stage").execute();
    assert.deepEqual(rows.map(({ stage }) => stage), [2, 2]);
  }));

Deno.test("NamingWorker starts nothing while a learner waits for a verdict", () =>
  withDatabase(async (db) => {
    const { sources, work } = createWorker(db);
    await submit(db, "ada", "forgets");
    const learner = { learnerId: "bob", learnerName: "bob" };
    await enqueueSubmission(db, { id: "s", ...learner, slug, source: "", createdAt: "2026" });

    await work();

    assert.deepEqual(sources, []);
    await markSlow(db, "submissions", "s");
    await work();
    assert.deepEqual(sources, ["forgets"], "a slow program holds up nobody's hint");
  }));

Deno.test("NamingWorker does not wait for a submission to a removed exercise", () =>
  withDatabase(async (db) => {
    const { sources, work } = createWorker(db);
    await submit(db, "ada", "forgets");
    const program = { learnerId: "bob", learnerName: "bob", source: "", createdAt: "2026" };
    await enqueueSubmission(db, { id: "s", ...program, slug: "removed-exercise" });

    await work();

    assert.deepEqual(sources, ["forgets"]);
  }));

Deno.test("NamingWorker names programs again only for new families or new words", () =>
  withDatabase(async (db) => {
    await submit(db, "ada", "forgets");
    const runCounts: number[] = [];
    for (const options of [{}, {}, { version: "2" }, { version: "2", does: "loses it" }]) {
      const { sources, work } = createWorker(db, options);
      await work();
      runCounts.push(sources.length);
    }

    assert.deepEqual(runCounts, [1, 0, 1, 1]);
    assert.deepEqual(await readNames(db), ["ada done loses it"]);
  }));

Deno.test("NamingWorker gives up a program that kills its child, but not if the grader closes", () =>
  withDatabase(async (db) => {
    const { sources, work } = createWorker(db);
    await submit(db, "ada", "died");
    await work();
    assert.deepEqual(sources, ["died", "died"]);

    await submit(db, "bob", "abandoned");
    await work();
    assert.deepEqual(await readNames(db), ["ada done null", "bob queued null"]);
  }));

Deno.test("NamingWorker takes over from another process only when its lease has expired", () =>
  withDatabase(async (db) => {
    const { work } = createWorker(db);
    await submit(db, "ada", "forgets");
    await leaseNamingJob(db, { workerId: "other", nowMs: 0, untilMs: 10 }, [slug]);

    await work(10);
    assert.deepEqual(await readNames(db), ["ada running null"]);
    await work(11);
    assert.deepEqual(await readNames(db), ["ada done forgets"]);
  }));

Deno.test("NamingWorker gives up if the database keeps rejecting a name", () =>
  withDatabase(async (db) => {
    const { work } = createWorker(db);
    await submit(db, "ada", "forgets");
    await rejectRows(db, "mistakes", "family is not null");

    for (const _crash of [1, 2]) await assert.rejects(work(), /reject/);
    await work();

    assert.deepEqual(await readNames(db), ["ada done null"]);
  }));

Deno.test("leaseNamingJob() reads only the programs that wait", () =>
  withDatabase(async (db) => {
    const lease = { workerId: "w", nowMs: 0, untilMs: 1 };

    const plan = await explainLastStatement(db, (db) => leaseNamingJob(db, lease, [slug, "x"]));

    assert.match(plan, /mistakes_waiting/);
  }));
