import assert from "node:assert/strict";
import { storeInstructor } from "@/server/classes/cohort_instructors.ts";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { listExercises, readExercise } from "@/server/exercises/exercises.ts";
import {
  enqueueSubmission,
  leaseSubmission,
  storeVerdict,
} from "@/server/submissions/queue/queue.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "@/tests/server/with_fake_site.ts";
import { createVisitorHeaders } from "@/tests/server/visitors.ts";
import { joinClass } from "@/tests/support/storage/join_class.ts";
import { storeGraded } from "@/tests/support/storage/store_graded.ts";
import { COMPARISONS_MAX } from "@/server/submissions/similarity/read_similarity.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";

/** An exercise that is large enough for likeness to mean something. */
const SLUG = "raft-election";
const SOURCE = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);

async function submit({ db }: FakeSite, id: string, learnerId: string, source: string) {
  const createdAt = "2026-11-25T09:00:00.000Z";
  await enqueueSubmission(db, {
    id,
    learnerId,
    learnerName: `<b>${learnerId}`,
    slug: SLUG,
    source,
    createdAt,
  });
  await leaseSubmission(db, { workerId: "w", nowMs: 0, untilMs: 1 });
  const json = JSON.stringify({ verdict: "passed", score: 100, checks: [] });
  await storeVerdict(db, id, "w", { verdict: "passed", score: 100, json, createdAt });
}

function useRealExercises({ grading }: FakeSite): void {
  grading.exercises = () => listExercises(Deno.cwd());
  grading.exercise = (slug) => readExercise(Deno.cwd(), slug);
}

/** Signs in as an instructor, and returns a function that opens pages. */
async function openTeaching({ get, post, dataDir }: FakeSite) {
  const body = new URLSearchParams({ token: await createInstructorToken(dataDir) });
  const signedIn = await post("/teach/open", { body });
  const headers = { cookie: signedIn.headers.get("set-cookie")!.split(";")[0] };
  return (path: string) => get(path, { headers });
}

Deno.test("/teach/similar ranks pairs of programs, and marks the shared parts side by side", () =>
  withFakeSite(async (site) => {
    useRealExercises(site);
    await submit(site, "s1", "ada", SOURCE);
    await submit(site, "s2", "bob", SOURCE.replaceAll("votedFor", "unite"));
    await submit(site, "s3", "bob", "export const unlike = [1, 2, 3];");
    await submit(site, "s4", "eve", "export const broken = (;");
    const openPage = await openTeaching(site);

    const html = await (await openPage(`/teach/similar?slug=${SLUG}`)).text();

    assert.match(html, /2 programs compared, one pair shares/);
    assert.match(html, /1 could not be read/);
    assert.match(html, /&lt;b>ada and &lt;b>bob/);
    assert.match(html, /a hint, not a proof/);
    const [, path] = html.match(/href="(\/teach\/similar\/pair[^"]*other=s2)"/)!;
    const pair = await (await openPage(path.replaceAll("&amp;", "&"))).text();
    assert.match(pair, /: 100% shared/);
    assert.match(pair, /id="one-1"/);
    assert.match(pair, /id="other-1"/);
    assert.match(pair, /<mark/);
    assert.match(pair, /unite/);
    assert.equal(
      (await openPage(`/teach/similar/pair?slug=${SLUG}&which=latest&one=s1&other=s3`)).status,
      200,
    );
  }));

Deno.test("/teach/similar refuses too many lists at once, but still shows a pair", () =>
  withFakeSite(async (site) => {
    useRealExercises(site);
    for (const id of ["ada", "bob"]) await submit(site, id, id, SOURCE);
    const openPage = await openTeaching(site);
    const readStatus = async (path: string) => {
      const response = await openPage(`/teach/similar${path}`);
      await response.text();
      return response.status;
    };
    const { promise: held, resolve: release } = Promise.withResolvers<void>();
    let isHolding = false;
    // Holds up the first comparison, when it has read its programs.
    const db = site.db.withPlugin({
      transformQuery: ({ node }) => node,
      async transformResult({ result }) {
        if (!isHolding && result.rows.some((row) => "source" in row)) {
          isHolding = true;
          await held;
        }
        return result;
      },
    });
    Object.assign(site.services, { db });

    const lists = Array.from({ length: COMPARISONS_MAX + 1 }, () => readStatus(`?slug=${SLUG}`));

    let firstStatus: number | undefined;
    Promise.race(lists).then((status) => firstStatus = status);
    assert.equal(await waitUntil("a list is refused", () => firstStatus), 429);
    await waitUntil("a comparison is held up", () => isHolding);
    assert.equal(await readStatus(`/pair?slug=${SLUG}&one=ada&other=bob`), 200);
    release();
    assert.deepEqual((await Promise.all(lists)).sort(), [...Array(COMPARISONS_MAX).fill(200), 429]);
    assert.equal(await readStatus(`?slug=${SLUG}`), 200);
  }));

Deno.test("/teach/similar answers 404 for unknown exercises, cohorts and pairs", () =>
  withFakeSite(async (site) => {
    const openPage = await openTeaching(site);

    for (const query of ["?slug=nothing", "?cohort=nothing", "/pair?one=a&other=b"]) {
      const response = await openPage(`/teach/similar${query}`);
      await response.body?.cancel();
      assert.equal(response.status, 404, query);
    }
    assert.match(await (await openPage("/teach/similar")).text(), /0 programs compared/);
  }));

Deno.test("/teach/similar compares Python with Python, without its starter", () =>
  withFakeSite(async (site) => {
    useRealExercises(site);
    const solution = await Deno.readTextFile(`solutions/${SLUG}/python/solution.py`);
    const starter = await Deno.readTextFile(`exercises/${SLUG}/python/starter.py`);
    await submit(site, "p1", "ada", solution);
    await submit(site, "p2", "bob", solution.replaceAll("self", "me"));
    await submit(site, "p3", "cyd", starter);
    await submit(site, "p4", "dan", starter);
    await submit(site, "p5", "eve", SOURCE);
    await site.db.updateTable("submissions").set({ language: "python" }).execute();
    await submit(site, "p6", "fay", SOURCE);
    const openPage = await openTeaching(site);

    const html = await (await openPage(`/teach/similar?slug=${SLUG}`)).text();

    assert.match(html, /6 programs compared, one pair shares/);
    assert.match(html, /&lt;b>ada and &lt;b>bob/);
    assert.match(html, /ours: 3 programs.*bob and our solution/);
    assert.match(
      await (await openPage(`/teach/similar/pair?slug=${SLUG}&one=p1&other=p2`)).text(),
      /<mark/,
    );
    assert.equal((await openPage(`/teach/similar/pair?slug=${SLUG}&one=p5&other=p6`)).status, 404);
  }));

Deno.test("/teach/similar ignores untouched carried programs, and the starters of earlier parts", () =>
  withFakeSite(async (site) => {
    useRealExercises(site);
    const slug = "raft-replication";
    const starter = await Deno.readTextFile("exercises/raft-election/starter.ts");
    for (const learnerId of ["ada", "bob"]) {
      await storeGraded(site.db, {
        learnerId,
        slug: SLUG,
        source: SOURCE,
        verdict: "passed",
      });
      await storeGraded(site.db, { learnerId, slug, source: SOURCE });
      await storeGraded(site.db, { learnerId: `${learnerId}2`, slug, source: starter });
    }

    const html = await (await (await openTeaching(site))(`/teach/similar?slug=${slug}`)).text();

    assert.match(html, /2 programs compared, 0 pairs share.* Left out: 2 programs unchanged/);
  }));

Deno.test("/teach/similar finds our programs when most learners copied them, but not given code", () =>
  withFakeSite(async (site) => {
    useRealExercises(site);
    const slug = "raft-replication";
    const paths = [
      `exercises/${slug}/starter.ts`,
      "exercises/raft-snapshots/starter.ts",
      ...Array(10).fill(`solutions/${slug}/solution.ts`),
    ];
    for (const [index, path] of paths.entries()) {
      const source = await Deno.readTextFile(path);
      await storeGraded(site.db, { learnerId: `learner${index}`, slug, source });
    }

    const html = await (await (await openTeaching(site))(`/teach/similar?slug=${slug}`)).text();

    assert.match(html, /ours: 11 programs.*learner1 and the starter of/);
    assert.doesNotMatch(html, /learner0 and|too small/);
  }));

Deno.test("/teach/similar lists only exact copies of a solution that the hints spell out", () =>
  withFakeSite(async (site) => {
    useRealExercises(site);
    const slug = "judge-payments";
    const source = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
    await storeGraded(site.db, { learnerId: "ada", slug, source });
    await storeGraded(site.db, { learnerId: "bob", slug, source: source.replaceAll("order", "o") });

    const html = await (await (await openTeaching(site))(`/teach/similar?slug=${slug}`)).text();

    assert.match(html, /too small for likeness.*ours: 1 program.*ada and our solution/);
    assert.doesNotMatch(html, /Close to each other|pairs? shares? /);
  }));

Deno.test("/teach/similar takes the program that counts, and keeps a closed solution closed", () =>
  withFakeSite(async (site) => {
    const { db } = site;
    const { slug } = FAKE_EXERCISE;
    const cohort = await joinClass(db, "ada", { slug, solutionsOpen: "never", dueAt: null });
    const source = await Deno.readTextFile(`solutions/${slug}/solution.ts`);
    const id = await storeGraded(db, { learnerId: "ada", slug, source });
    await db.updateTable("submissions").set({ created_at: "2020-01-01T00:00:00.000Z" }).execute();
    const languages = { languages: "python", languages_since: "2020-02-01T00:00:00.000Z" } as const;
    await db.updateTable("cohorts").set(languages).execute();
    await storeGraded(db, { learnerId: "ada", slug, verdict: "passed" });
    const headers = await createVisitorHeaders(site, "instructor");
    await storeInstructor(db, cohort, "instructor");
    const read = async (path: string) => await (await site.get(path, { headers })).text();
    const pairPath = `/teach/similar/pair?one=${id}&other=${slug}-typescript-0`;

    assert.match(await read(`/teach/similar?cohort=${cohort}`), /ada and our solution</);
    assert.match(await read(pairPath), /<mark/);

    const { id: learnerId } = await db.selectFrom("learners").where("role", "=", "instructor")
      .select("id").executeTakeFirstOrThrow();
    await joinClass(db, learnerId, { slug, solutionsOpen: "never", dueAt: null });
    await storeGraded(db, { learnerId, slug, verdict: "passed" });

    assert.match(await read(`/teach/similar?cohort=${cohort}`), /solution \(closed to you\)/);
    assert.match(await read(pairPath), /The solution is closed/);
  }));
