import assert from "node:assert/strict";
import {
  createCohort,
  findCohort,
  listCohorts,
  setCohortExercise,
} from "@/server/classes/cohorts.ts";
import { sendAnnouncement } from "@/server/classes/announcements.ts";
import { giveExtension } from "@/server/classes/due_times/extensions.ts";
import { importRoster } from "@/server/classes/roster/roster.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { setManualGrade } from "@/server/classes/grades/manual_grades.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { addComment } from "@/server/submissions/comments.ts";
import type { Database } from "@/server/db/schema.ts";
import { listAudit } from "@/server/audit/audit.ts";
import { listGrades } from "@/server/classes/grades/grades.ts";
import { withDatabase } from "@/tests/support/storage/test_storage.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import { importCohortArchive } from "./import_cohort_archive.ts";
import { readCohortArchive } from "./read_cohort_archive.ts";
import { writeCohortArchive } from "./write_cohort_archive.ts";

const AT = "2026-11-25T10:00:00.000Z";

function verdict(slug: string, score: number) {
  const outcome: VerdictKind = score === 100 ? "passed" : "failed";
  const checks = [{
    ...{ name: "order", promise: "", verdict: outcome, message: "", counterexample: null },
    coverage: "",
  }];
  const hashes = { submission: "s", grader: "g", engine: "e" };
  const stats = { schedules: 1, events: 2, states: 3, milliseconds: 4 };
  const commonFields = { reason: "", score, checks, hashes, seeds: [1], stats };
  return {
    json: JSON.stringify({ version: 1, slug, verdict: outcome, ...commonFields }),
    ...{ verdict: outcome, score, createdAt: AT, graderHash: "g", engineHash: "e" },
    failures: score === 100 ? [] : [{ check: "order", shape: "shape" }],
  };
}

/** Creates a cohort with rows in all its tables. */
async function makeCohort(db: Database): Promise<string> {
  const id = await createCohort(db, {
    ...{ name: "Autumn", timeZone: "Europe/Berlin", lateRule: "percent", latePercent: 10 },
    ...{ hiddenNames: "failed", solutionsOpen: "due" },
  }, { actorId: "eve", slugs: ["x", "y"] });
  const due = "2026-11-20T10:00:00.000Z";
  await setCohortExercise(db, { cohort_id: id, slug: "x", opens_at: null, due_at: due }, "eve");
  const { join_code } = (await findCohort(db, id))!;
  for (const name of ["ada", "bob"]) {
    await insertLearnerIfMissing(db, { id: name, name: `=${name}`, createdAt: AT });
    await joinCohort(db, join_code, name);
  }
  const cyd = { name: "Cyd", email: "cyd@example.org", studentNumber: "s17" };
  await importRoster(db, id, [cyd], "eve");
  const announcement = { audience: "all", slug: null, title: "Room", text: "In 204" } as const;
  await sendAnnouncement(db, id, announcement, "eve");
  const extension = { slug: "x", days: 2, percent: null, due_at: null, reason: "Ill" };
  await giveExtension(db, id, { ...extension, learnerIds: ["ada"] }, { actorId: "eve" });
  for (const [index, score] of [40, 100].entries()) {
    const submission = { id: `s${index}`, learnerId: "ada", learnerName: "", createdAt: AT };
    await enqueueSubmission(db, { ...submission, slug: "x", source: `let ${"ä".repeat(index)};` });
    await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
    assert.ok(await storeVerdict(db, `s${index}`, "w", verdict("x", score)));
  }
  await addComment(db, { submission_id: "s0", line: 1, text: "Why?", author_id: "eve" });
  const grade = { state: "passed", score: 80, reason: "Shown in class", actorId: "eve" } as const;
  await setManualGrade(db, { cohortId: id, learnerId: "bob", slug: "y" }, grade);
  return id;
}

async function archive(db: Database, id: string): Promise<Blob> {
  return await new Response(writeCohortArchive(db, (await findCohort(db, id))!) as ReadableStream)
    .blob();
}

/** Returns the content of an archive without ids and its creation time. */
async function contentOf(file: Blob): Promise<unknown[]> {
  const content: unknown[] = [];
  for await (const line of readCohortArchive(file)) {
    content.push({ ...line, id: "", member: "", exportedAt: "" });
  }
  return content;
}

Deno.test("importCohortArchive() creates a new cohort with the same content and new ids", () =>
  withDatabase(async (db) => {
    const file = await archive(db, await makeCohort(db));
    let id = "";

    await withDatabase(async (otherDb) => {
      id = await importCohortArchive(otherDb, file, "owner");

      const secondArchive = await archive(otherDb, id);
      assert.deepEqual(await contentOf(secondArchive), await contentOf(file));
      const grades = await listGrades(otherDb, id);
      assert.deepEqual(
        grades.map((grade) => [grade.learnerName, grade.slug, grade.state, grade.score]),
        (await listGrades(db, (await listCohorts(db))[0].id))
          .map((grade) => [grade.learnerName, grade.slug, grade.state, grade.score]),
      );
      assert.equal((await findCohort(otherDb, id))?.archived_at, null);
      const [line] = await listAudit(otherDb, { limit: 1 });
      assert.deepEqual([line.action, line.subject], ["cohort.import", id]);
    });
    // A second import adds another cohort, and does not change the original.
    const secondCohort = await importCohortArchive(db, file, "eve");
    assert.equal((await listCohorts(db)).length, 2);
    assert.deepEqual(await contentOf(await archive(db, secondCohort)), await contentOf(file));
  }));

Deno.test("importCohortArchive() reads archives from before extensions and student numbers", () =>
  withDatabase(async (db) => {
    const file = await archive(db, await makeCohort(db));
    let oldArchive = "";
    await rewrite(file, (text) => oldArchive = text);
    oldArchive = oldArchive.replace(/\{"kind":"(?:extension|announcement)".*\n/g, "").replace(
      ',"studentNumber":"s17"',
      "",
    )
      .replace(',"lateRefusedSince":null,"latePercentBefore":null', "");
    assert.doesNotMatch(oldArchive, /extension|announcement|studentNumber|lateRefusedSince/);
    const sealedOld = await withChecksum(oldArchive);

    const id = await importCohortArchive(db, await rewrite(file, () => sealedOld), "eve");

    assert.equal((await findCohort(db, id))!.name, "Autumn");
  }));

/** Changes the lines of an archive, and keeps or recomputes the checksum. */
async function rewrite(file: Blob, change: (text: string) => string): Promise<Blob> {
  const text = await new Response(file.stream().pipeThrough(new DecompressionStream("gzip")))
    .text();
  const changedBytes = new Blob([change(text)]).stream().pipeThrough(new CompressionStream("gzip"));
  return await new Response(changedBytes).blob();
}

async function withChecksum(lines: string): Promise<string> {
  const body = lines.slice(0, lines.lastIndexOf('{"kind":"end"'));
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(body));
  const sha256 = new Uint8Array(digest).toHex();
  return `${body}${JSON.stringify({ kind: "end", lines: body.split("\n").length - 1, sha256 })}\n`;
}

Deno.test("importCohortArchive() rejects invalid or incomplete archives, and stores nothing", () =>
  withDatabase(async (db) => {
    const file = await archive(db, await makeCohort(db));
    const withValidChecksum = async (change: (text: string) => string) => {
      let text = "";
      await rewrite(file, (fullText) => text = fullText);
      const changedText = await withChecksum(change(text));
      return await rewrite(file, () => changedText);
    };
    const cases: [Blob, RegExp][] = [
      [new Blob(["no archive"]), /not a cohort archive/],
      [file.slice(0, file.size - 20), /incomplete/],
      [await rewrite(file, (text) => text.replace("=ada", "=eve")), /checksum/],
      [
        await rewrite(file, (text) => text.replace(/\{"kind":"end".*\n/, "")),
        /end line is missing/,
      ],
      [
        await withValidChecksum((text) => text.replace('"version":1', '"version":2')),
        /Line 1.*version/,
      ],
      [await withValidChecksum((text) => text.replace("Europe/Berlin", "Mars/Base")), /time zone/],
      [
        await withValidChecksum((text) => text.replace('"member":"ada"', '"member":"eve"')),
        /missing member: "eve"/,
      ],
      [await withValidChecksum((text) => text.replace('"score":40', '"score":4000')), /score/],
      [
        await withValidChecksum((text) => text.replace('"score":40', '"score":41')),
        /does not match its JSON/,
      ],
      [
        await withValidChecksum((text) =>
          text.replace('\\"counterexample\\":null', '\\"counterexample\\":{}')
        ),
        /Line \d+ of the archive: the counterexample of order: the top level must have/,
      ],
      [await withValidChecksum((text) => text.replace('"id":"s1"', '"id":"s0"')), /"s0" twice/],
      [await withValidChecksum((text) => text.replace(AT, "2026-99-25T10:00:00Z")), /moment/],
      [
        await withValidChecksum((text) => text.replace('"kind":"place"', '"kind":"pit"')),
        /lines of this kind/,
      ],
    ];
    for (const [invalidFile, message] of cases) {
      await assert.rejects(importCohortArchive(db, invalidFile, "eve"), {
        name: "RequestError",
        message,
      });
    }

    assert.equal((await listCohorts(db)).length, 1);
    assert.equal(await (await contentOf(await withValidChecksum((text) => text))).length > 5, true);
  }));
