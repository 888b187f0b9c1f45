import assert from "node:assert/strict";
import {
  archiveCohort,
  createCohort,
  findCohort,
  setCohortExercise,
} from "@/server/classes/cohorts.ts";
import { listAnnouncements, sendAnnouncement } from "@/server/classes/announcements.ts";
import { listCheckoffs, markCheckoff } from "@/server/classes/checkoffs/checkoffs.ts";
import { giveExtension } from "@/server/classes/due_times/extensions.ts";
import { setSection } from "@/server/classes/sections/change_sections.ts";
import { importRoster, listRoster } from "@/server/classes/roster/roster.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { confirmClaims } from "@/tests/support/storage/confirm_claims.ts";
import { removeMember } from "@/tests/support/storage/remove_member.ts";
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
import { storeSolutionOpening } from "@/server/classes/grades/solution_openings.ts";
import { keepFinalVerdict } from "@/server/classes/grades/final_grades.ts";
import { replaceVerdict } from "@/server/submissions/regrades/change_verdict.ts";
import { listRosterGrades } from "@/server/classes/grades/roster_grades.ts";
import { type TestStorage, withDatabase } from "@/tests/support/storage/test_storage.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { deleteLearner, deleteLearnerRows } from "@/server/accounts/learner_record.ts";
import { storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { separateAccount } from "@/server/classes/roster/roster_entries.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import releases from "@/server/backups/releases.json" with { type: "json" };
import { type ArchiveImports, openArchiveServices } from "./archive_imports.ts";
import { listUnfinishedImports } from "./imported_cohorts.ts";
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
    failures: score === 100 ? [] : [{ check: "order" }],
  };
}

/** Creates a cohort with rows in all its tables. */
async function makeCohort(db: Database): Promise<string> {
  const id = await createCohort(
    db,
    {
      ...{ name: "Autumn", timeZone: "Europe/Berlin", lateRule: "percent", latePercent: 10 },
      ...{ hiddenNames: "failed", solutionsOpen: "due" },
    },
    { actorId: "eve", slugs: ["x", "y"] },
  );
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
  const group = { audience: "stuck", slug: "x", mistake: "throws an exception" } as const;
  await sendAnnouncement(db, id, { ...announcement, ...group, learnerIds: ["ada"] }, "eve");
  const extension = { slug: "x", days: 2, percent: null, due_at: null, reason: "Ill" };
  await giveExtension(db, id, { ...extension, learnerIds: ["ada"] }, { actorId: "eve" });
  for (const [index, score] of [40, 100].entries()) {
    const submission = { id: `s${index}`, learnerId: "ada", learnerName: "", createdAt: AT };
    await enqueueSubmission(db, { ...submission, slug: "x", source: `let ${"ä".repeat(index)};` });
    await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
    assert.ok(await storeVerdict(db, `s${index}`, "w", verdict("x", score)));
  }
  await addComment(db, { submission_id: "s0", line: 1, text: "Why?", author_id: "eve" });
  const grade = {
    state: "passed",
    score: 87.35,
    reason: "Shown in class",
    actorId: "eve",
  } as const;
  await setManualGrade(db, { cohortId: id, learnerId: "bob", slug: "y" }, grade);
  const key = { cohort_id: id, learner_id: "ada", slug: "x" };
  for (const mark of ["come back", "explained"] as const) {
    const [replaced] = await listCheckoffs(db, key);
    await markCheckoff(db, { ...key, mark, note: "Line 7", author_id: "eve" }, replaced?.id ?? "");
  }
  return id;
}

async function archive(db: Database, id: string): Promise<Blob> {
  return await new Response(writeCohortArchive(db, (await findCohort(db, id))!) as ReadableStream)
    .blob();
}

/** Returns the content of an archive, with numbers for ids, and without its creation time. */
async function contentOf(file: Blob): Promise<unknown[]> {
  const numbers = new Map<string, number>();
  const numberOf = (id: string) => numbers.get(id) ?? numbers.set(id, numbers.size).get(id);
  const replaceIds = (key: string, value: unknown) => {
    if (key === "exportedAt") return undefined;
    const isId = ["id", "member", "entry", "separatedMembers"].includes(key) && value !== null;
    return isId ? [value as string].flat().map(numberOf) : value;
  };
  const lines = await Array.fromAsync(readCohortArchive(file.stream()));
  return JSON.parse(JSON.stringify(lines, replaceIds));
}

/** Opens the service as a process of the site does, with the instructors Eve and Max. */
async function openImports(db: Database, { dataDir }: TestStorage): Promise<ArchiveImports> {
  for (const id of ["eve", "max"]) {
    await insertLearnerIfMissing(db, { id, name: id, createdAt: AT });
  }
  const options = { db, dataDir, deleteLearner: deleteLearnerRows, log: () => {} };
  return (await openArchiveServices(options)).archiveImports;
}

/** Imports a file, and returns the id of its cohort. */
async function importFile(imports: ArchiveImports, file: Blob, actorId = "eve"): Promise<string> {
  const { fileHash, ended } = await imports.start(file.stream(), actorId);
  await ended;
  const status = await imports.status(fileHash, actorId);
  if (status.state === "done") return status.cohortId;
  throw new Error(status.state === "failed" ? status.message : "The import is still running");
}

/** Counts the rows of the tables that an import fills. */
function countRows(db: Database): Promise<number[]> {
  const tables = ["cohorts", "learners", "submissions", "roster", "cohort_exercises"] as const;
  return Promise.all(
    tables.map(async (table) => (await db.selectFrom(table).selectAll().execute()).length),
  );
}

async function listScores(db: Database, id: string) {
  return (await listGrades(db, id)).map((each) => [each.learnerName, each.slug, each.score]);
}

/** Lists a cohort's extensions as the names of member and roster entry. */
async function listExtensionOwners(db: Database, id: string) {
  const rows = await db.selectFrom("extensions")
    .leftJoin("learners", "learners.id", "extensions.learner_id")
    .leftJoin("roster", "roster.id", "extensions.entry_id")
    .where("extensions.cohort_id", "=", id)
    .orderBy("extensions.id")
    .select(["learners.name as member", "roster.name as entry"])
    .execute();
  return rows.map(({ member, entry }) => [member, entry]);
}

Deno.test("an import creates a new cohort with the same content and new ids", () =>
  withDatabase(async (db) => {
    const original = await makeCohort(db);
    const file = await archive(db, original);

    await withDatabase(async (otherDb, scratch) => {
      const id = await importFile(await openImports(otherDb, scratch), file);

      assert.deepEqual(await contentOf(await archive(otherDb, id)), await contentOf(file));
      assert.deepEqual(await listScores(otherDb, id), await listScores(db, original));
      const checkoffs = await listCheckoffs(otherDb, { cohort_id: id });
      assert.deepEqual(checkoffs.map(({ mark }) => mark), ["explained", "come back"]);
      assert.equal((await findCohort(otherDb, id))?.archived_at, null);
      const counts = await otherDb.selectFrom("gradings").select("verdicts").execute();
      assert.deepEqual(counts.map(({ verdicts }) => verdicts), [2]);
      const [line] = await listAudit(otherDb, { limit: 1 });
      assert.deepEqual([line.action, line.subject], ["cohort.import", id]);
      const files = await Array.fromAsync(Deno.readDir(scratch.dataDir));
      assert.deepEqual(files.filter(({ name }) => name.includes("upload")), []);
    });
  }));

Deno.test("an archive keeps languages, and names none if there is only TypeScript", () =>
  withDatabase(async (db, scratch) => {
    const id = await makeCohort(db);
    assert.doesNotMatch(JSON.stringify(await contentOf(await archive(db, id))), /language/);
    await db.updateTable("cohorts").set({ languages: "python" }).execute();
    await db.updateTable("submissions").set({ language: "python" }).where("id", "=", "s1")
      .execute();

    const copy = await importFile(await openImports(db, scratch), await archive(db, id));

    assert.equal((await findCohort(db, copy))!.languages, "python");
    const imported = await db.selectFrom("submissions").where("learner_id", "<>", "ada")
      .orderBy("id").select("language").execute();
    assert.deepEqual(imported.map(({ language }) => language), ["typescript", "python"]);
  }));

Deno.test("an archive keeps and checks sections, excuses, the last day and opened solutions", () =>
  withDatabase(async (db, scratch) => {
    const id = await makeCohort(db);
    assert.doesNotMatch(await unpack(await archive(db, id)), /section|Excuse|lastDay/);
    const time = { cohort_id: id, section: "Lab", slug: "x", due_at: "2026-11-19T10:00:00.000Z" };
    await db.insertInto("section_due_times").values(time).execute();
    await db.updateTable("cohorts").set({ late_days_max: 5, late_days_since: AT }).execute();
    await db.updateTable("extensions").set({ is_excuse: 1, slug: "y", days: null }).execute();
    await db.updateTable("announcements").set({ audience: "chosen", section: "Lab" }).execute();
    const opening = { learner_id: "bob", slug: "x", opened_at: AT };
    await db.insertInto("solution_openings").values(opening).execute();
    const move = { personIds: ["ada", (await listRoster(db, id))[0].id], section: "Lab" };
    await setSection(db, id, move, { actorId: "eve", mayLowerScores: true });
    const [imports, file] = [await openImports(db, scratch), await archive(db, id)];

    const copy = await importFile(imports, file);

    assert.deepEqual(await contentOf(await archive(db, copy)), await contentOf(file));
    assert.deepEqual(await listScores(db, copy), await listScores(db, id));
    const mistakes = [
      [/"Lab"(?=,"title")/, '" Lab"', /section name/],
      [/.*section time.*\n/, "$&$&", /"x, Lab" twice/],
      ['"Lab","slug":"x"', '"Lab","slug":"y"', /missing due time/],
      ['"days":5', '"days":0', /lastDay/],
      ['"days":null', '"days":1', /an excuse must/],
      ['solution","member":"bob', "$&by", /missing member/],
    ] as const;
    for (const [right, wrong, message] of mistakes) {
      const text = await withChecksum((await unpack(file)).replace(right, wrong));
      await assert.rejects(importFile(imports, new Blob([text])), { message });
    }
  }));

Deno.test("an archive keeps who is who, and leaves out staff and removed members", () =>
  withDatabase(async (db, scratch) => {
    const id = await makeCohort(db);
    const { join_code } = (await findCohort(db, id))!;
    const names = ["dan", "ida", "rex", "tia"];
    const people = names.map((name) => ({
      name: name.toUpperCase(),
      email: `${name}@example.org`,
    }));
    await importRoster(db, id, people.map((each) => ({ ...each, studentNumber: null })), "eve");
    for (const name of names) {
      await insertLearnerIfMissing(db, { id: name, name, createdAt: AT });
      await joinCohort(db, join_code, name, `${name}@example.org`);
    }
    await confirmClaims(db, id);
    const dueAt = "2126-01-01T00:00:00.000Z";
    const extension = { slug: "", days: null, percent: null, due_at: dueAt, reason: "Ill" };
    for (const name of names) {
      await giveExtension(db, id, { ...extension, learnerIds: [name] }, { actorId: "eve" });
    }
    const ida = (await listRoster(db, id)).find(({ name }) => name === "IDA")!;
    await separateAccount(db, id, ida.id, { actorId: "eve" });
    for (const learnerId of ["rex", "bob", "ada"]) {
      await removeMember(db, { cohortId: id, learnerId }, "eve");
    }
    await storeInstructor(db, id, "tia");

    const copy = await importFile(await openImports(db, scratch), await archive(db, id));

    const owners = [["dan", "DAN"], [null, "IDA"]];
    assert.deepEqual(await listExtensionOwners(db, copy), owners);
    const members = await db.selectFrom("memberships")
      .innerJoin("learners", "learners.id", "memberships.learner_id")
      .leftJoin("roster", "roster.id", "memberships.separated_from")
      .where("memberships.cohort_id", "=", copy)
      .orderBy("learners.name")
      .select(["learners.name", "memberships.email", "roster.name as separatedFrom"])
      .execute();
    assert.deepEqual(members.map(Object.values), [
      ["dan", "dan@example.org", null],
      ["ida", null, "IDA"],
    ]);
  }));

Deno.test("an archive keeps the grade of a learner who deleted their data, and says so", () =>
  withDatabase(async (db, scratch) => {
    const id = await makeCohort(db);
    await deleteLearner(db, "bob");

    const copy = await importFile(await openImports(db, scratch), await archive(db, id));

    const [{ name, score }] = await listRosterGrades(db, copy);
    assert.deepEqual([name, score], ["=bob", 87.35]);
    const deleted = (await listRoster(db, copy)).filter((entry) => entry.account_deleted_at);
    assert.deepEqual(deleted.map((entry) => [entry.name, entry.has_record]), [["=bob", 1]]);
  }));

Deno.test("an archived class is imported with its state, authors, recipients and kept scores", () =>
  withDatabase(async (db, scratch) => {
    const imports = await openImports(db, scratch);
    const id = await makeCohort(db);
    await storeSolutionOpening(db, "bob", "x");
    await confirmClaims(db, id);
    await archiveCohort(db, id, { isArchived: true, actorId: "eve" });
    // Another class's regrade changes a verdict, which this one keeps.
    const { createdAt, json, ...outcome } = verdict("x", 0);
    await keepFinalVerdict(db, { ...outcome, submissionId: "s1", regradeId: "r" });
    const columns = { verdict: outcome.verdict, score: outcome.score, json, created_at: createdAt };
    await replaceVerdict(db, { submission_id: "s1", ...columns });
    const describe = async (id: string) => ({
      archivedAt: (await findCohort(db, id))!.archived_at,
      scores: await listScores(db, id),
      marks: (await listCheckoffs(db, { cohort_id: id })).map(({ mark, author }) => [mark, author]),
      messages: (await listAnnouncements(db, id)).map(({ author, learners }) => [author, learners]),
    });
    const original = await describe(id);
    assert.partialDeepStrictEqual(original, {
      scores: [["=ada", "x", 70]],
      marks: [["explained", "eve"]],
      messages: [["eve", 1], ["eve", 2]],
    });
    assert.deepEqual(await describe(await importFile(imports, await archive(db, id))), original);

    for (const learnerId of ["ada", "bob"]) await deleteLearner(db, learnerId);
    const file = await archive(db, id);
    const copy = await importFile(imports, file);

    assert.deepEqual(await describe(copy), await describe(id));
    assert.partialDeepStrictEqual(await listScores(db, copy), [["=ada", "x", 70]]);
    assert.match(await unpack(file), /"opened solution","member":null/);
    assert.deepEqual(await contentOf(await archive(db, copy)), await contentOf(file));
  }));

/** The code of each release wrote its file in `released/`, from a cohort like that of `makeCohort`. */
const CONTENTS = {
  "1.0.0": { score: 50, grade: 80, extensions: [] },
  "1.1.0": { score: 70, grade: 80, extensions: [["=ada", "=ada"]] },
  "1.2.0": { score: 70, grade: 80, extensions: [["=ada", null]] },
  "1.3.0": { score: 70, grade: 87.35, extensions: [["=ada", null]] },
  later: { score: 40, grade: 87.35, extensions: [["=ada", null]] },
};

for (const version of Object.keys(releases)) {
  const { score, grade, extensions } = CONTENTS[version] ?? CONTENTS.later;
  Deno.test(`an archive of Truthlab ${version} is imported`, () =>
    withDatabase(async (db, scratch) => {
      const bytes = await Deno.readFile(`server/archives/released/${version}.truthlab.gz`);

      const id = await importFile(await openImports(db, scratch), new Blob([bytes]));

      assert.deepEqual((await listScores(db, id)).filter(([, , each]) => each), [
        ["=ada", "x", score],
        ["=bob", "y", grade],
      ]);
      assert.deepEqual(await listExtensionOwners(db, id), extensions);
      const listKinds = async (file: Blob) =>
        (await Array.fromAsync(readCohortArchive(file.stream()))).map(({ kind }) => kind).sort();
      assert.deepEqual(await listKinds(await archive(db, id)), await listKinds(new Blob([bytes])));
    }));
}

Deno.test("an unpacked archive is imported", () =>
  withDatabase(async (db, scratch) => {
    const file = await archive(db, await makeCohort(db));

    const id = await importFile(await openImports(db, scratch), new Blob([await unpack(file)]));

    assert.deepEqual(await contentOf(await archive(db, id)), await contentOf(file));
  }));

/** Returns an archive's text with so many more submissions that it takes several batches. */
async function lengthen(file: Blob): Promise<string> {
  const text = await unpack(file);
  const [line] = text.match(/\{"kind":"submission","id":"s0".*\n/)!;
  const copies = Array.from({ length: 500 }, (_, index) => line.replace('"s0"', `"copy${index}"`));
  return await withChecksum(text.replace(line, () => copies.join("")));
}

Deno.test("an instructor gets one cohort from a file, even from several uploads at once", () =>
  withDatabase(async (db, scratch) => {
    const file = new Blob([await lengthen(await archive(db, await makeCohort(db)))]);
    const [one, other] = [await openImports(db, scratch), await openImports(db, scratch)];

    const uploads = await Promise.all(
      [one, one, other].map((at) => at.start(file.stream(), "eve")),
    );
    const results = await Promise.all(uploads.map(({ ended }) => ended));
    const rowCounts = await countRows(db);
    const id = await importFile(one, file);

    assert.deepEqual(results.toSorted(), [false, false, true]);
    assert.deepEqual(rowCounts, [2, 6, 503, 2, 4]);
    assert.deepEqual(await countRows(db), rowCounts);
    assert.notEqual(await importFile(one, file, "max"), id);
  }));

/** Imports a file, and makes its cohort look as if the process had died near the end. */
async function importAndInterrupt(db: Database, imports: ArchiveImports, file: Blob) {
  const id = await importFile(imports, file);
  await db.updateTable("cohorts").set({ import_percent: 95 }).where("id", "=", id).execute();
  await db.deleteFrom("cohort_instructors").where("cohort_id", "=", id).execute();
  return id;
}

Deno.test("importing a file again replaces its interrupted import", () =>
  withDatabase(async (db, scratch) => {
    const file = await archive(db, await makeCohort(db));
    const imports = await openImports(db, scratch);
    const interrupted = await importAndInterrupt(db, imports, file);
    const rowCounts = await countRows(db);

    assert.notEqual(await importFile(imports, file), interrupted);

    assert.deepEqual(await countRows(db), rowCounts);
  }));

Deno.test("an interrupted import is removed at the next start, unless it still makes progress", () =>
  withDatabase(async (db, scratch) => {
    const file = await archive(db, await makeCohort(db));
    const imports = await openImports(db, scratch);
    const rowCounts = await countRows(db);
    await importAndInterrupt(db, imports, file);
    const [unfinished] = await listUnfinishedImports(db);

    await imports.removeStalled([{ ...unfinished, import_percent: 94 }]);
    assert.equal((await listUnfinishedImports(db)).length, 1);
    // With PostgreSQL, a process that starts would first wait for a minute.
    if (scratch.url === undefined) await openImports(db, scratch);
    else await imports.removeStalled([unfinished]);

    await waitUntil("it is removed", async () => (await listUnfinishedImports(db)).length === 0);
    assert.deepEqual(await countRows(db), rowCounts);
  }));

Deno.test("another kind of file is refused before its end", () =>
  withDatabase(async (db, scratch) => {
    const imports = await openImports(db, scratch);
    const noise = crypto.getRandomValues(new Uint8Array(4096));
    for (const start of [noise, await (await pack(noise.toHex())).bytes()]) {
      const upload = async function* () {
        yield start;
        throw new Error("The rest of the file was read");
      };

      await assert.rejects(imports.start(upload(), "eve"), { message: /not a class archive/ });
    }
  }));

Deno.test("readCohortArchive() stops when too much has been unpacked", () =>
  withDatabase(async (db) => {
    const file = await archive(db, await makeCohort(db));

    await assert.rejects(Array.fromAsync(readCohortArchive(file.stream(), 1_000)), { status: 413 });
  }));

function unpack(file: Blob): Promise<string> {
  return new Response(file.stream().pipeThrough(new DecompressionStream("gzip"))).text();
}

function pack(text: string): Promise<Blob> {
  return new Response(new Blob([text]).stream().pipeThrough(new CompressionStream("gzip"))).blob();
}

/** Changes the lines of an archive, and keeps its checksum. */
async function rewrite(file: Blob, change: (text: string) => string): Promise<Blob> {
  return await pack(change(await unpack(file)));
}

async function withChecksum(lines: string): Promise<string> {
  const body = lines.slice(0, lines.lastIndexOf('{"kind":"end"'));
  const digest = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(body));
  const sha256 = new Uint8Array(digest).toHex();
  return `${body}${JSON.stringify({ kind: "end", lines: body.split("\n").length - 1, sha256 })}\n`;
}

Deno.test("an invalid or incomplete archive is refused, and leaves nothing behind", () =>
  withDatabase(async (db, scratch) => {
    const file = await archive(db, await makeCohort(db));
    const longText = await lengthen(file);
    const imports = await openImports(db, scratch);
    const rowCounts = await countRows(db);
    const withValidChecksum = async (change: (text: string) => string) =>
      await pack(await withChecksum(change(await unpack(file))));
    const cases: [Blob, RegExp][] = [
      [new Blob(["no archive"]), /not a class archive/],
      [file.slice(0, file.size - 20), /incomplete/],
      [new Blob([longText.replace("In 204", "In 205")]), /checksum/],
      [
        await withValidChecksum((text) => text.replace('"entry":null', '"entry":"e"')),
        /entry: "e"/,
      ],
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
      await assert.rejects(importFile(imports, invalidFile), { message });
    }

    assert.deepEqual(await countRows(db), rowCounts);
  }));
