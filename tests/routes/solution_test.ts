/** The page with the solution, and who may open it. */
import assert from "node:assert/strict";
import { createInstructorToken } from "@/server/accounts/instructor_token.ts";
import { readSolutions } from "@/server/submissions/solutions/read_solutions.ts";
import type { VerdictKind } from "@/lib/verdict_change.ts";
import { createLearnerWithVerdict } from "../server/create_learner_with_verdict.ts";
import { FAKE_EXERCISE, type FakeSite, withFakeSite } from "../server/with_fake_site.ts";
import { joinClass } from "../support/storage/join_class.ts";

const PAGE = `/exercises/${FAKE_EXERCISE.slug}/solution`;
const SENTINEL = ["truthlab", "hidden", "7f3a"].join("-");
/** Lines that occur only in the solution, and only in a variant. */
const OF_SOLUTION = /for \(const \[node, count\] of Object\.entries\(other\)\)/;
const OF_VARIANT = /return new VectorClock\(counts\.set\(node/;

const learnerWith = (site: FakeSite, verdict: VerdictKind) =>
  createLearnerWithVerdict(site, { slug: FAKE_EXERCISE.slug, verdict });

Deno.test("the texts that this file searches for are in the solution", async () => {
  const { solution, variants } = (await readSolutions(FAKE_EXERCISE.slug))!;

  assert.match(solution.source, OF_SOLUTION);
  assert.ok(variants.some(({ source }) => OF_VARIANT.test(source)));
  assert.ok([solution, ...variants].every(({ source }) => !source.includes(SENTINEL)));
  // Learners can paste the programs into the editor.
  assert.match(solution.source, /from "\.\/api\.ts"/);
  assert.ok([solution, ...variants].every(({ source }) => !source.includes('"@/')));
  assert.equal(await readSolutions("../solutions/vector-clock"), undefined);
});

Deno.test("a learner who has passed sees the solution, the variants, and a diff from their attempt", () =>
  withFakeSite(async (site) => {
    const cookie = await learnerWith(site, "passed");

    const response = await site.get(PAGE, { headers: { cookie } });
    const html = await response.text();

    assert.equal(response.status, 200);
    assert.equal(response.headers.get("cache-control"), "no-store");
    const text = html.replaceAll("&lt;", "<").replaceAll("&quot;", '"');
    assert.match(text, OF_SOLUTION);
    assert.match(text, OF_VARIANT);
    assert.match(text, /<del[^>]*>-let mine = 1;/);
    assert(!html.includes(SENTINEL));
    const page = await (await site.get(`/exercises/${FAKE_EXERCISE.slug}`, { headers: { cookie } }))
      .text();
    assert.match(page, new RegExp(`href="${PAGE}"`));
    assert.doesNotMatch(page, OF_SOLUTION);
  }));

Deno.test("readSolutions() lists variants from files and from edits", async () => {
  const { variants } = (await readSolutions("raft-kv"))!;

  const names = variants.map(({ name }) => name);
  assert.deepEqual(names, names.toSorted());
  assert.ok(names.includes("Appends in groups"), "variants/appends_in_groups.ts");
  const { source } = variants.find(({ name }) => name === "Everybody answers")!;
  assert.match(
    source,
    /^\/\/ Every node answers a command as soon as it has applied it\.\nimport type/,
  );
  assert.match(source, /\n +this\.context\.reply\(command\.id\);\n/);
});

Deno.test("learners who have not passed cannot see any part of the solution", () =>
  withFakeSite(async (site) => {
    const failed = await learnerWith(site, "failed");
    const passed = await learnerWith(site, "passed");
    const id = site.grading.all.at(-1)!.id;

    const cases: [string, string, number][] = [
      [PAGE, "", 403],
      [PAGE, failed, 403],
      [`${PAGE}?attempt=${id}`, failed, 403],
      ["/exercises/nope/solution", passed, 404],
      ["/exercises/..%2Fvector-clock/solution", passed, 404],
      [`/exercises/${FAKE_EXERCISE.slug}`, failed, 200],
      [`/exercises/${FAKE_EXERCISE.slug}`, passed, 200],
      [`/submissions/${id}`, passed, 200],
      [`/api/submissions/${id}`, passed, 200],
    ];
    for (const [path, cookie, status] of cases) {
      const response = await site.get(path, { headers: { cookie } });
      const text = (await response.text()).replaceAll("&lt;", "<");
      assert.equal(response.status, status, path);
      assert.doesNotMatch(text, OF_SOLUTION, path);
      assert.doesNotMatch(text, OF_VARIANT, path);
    }
    const refused = await (await site.get(PAGE, { headers: { cookie: failed } })).text();
    assert.match(refused, /It opens when you have passed/);
    await joinClass(site.db, "ada", {
      slug: FAKE_EXERCISE.slug,
      solutionsOpen: "never",
      dueAt: null,
    });
    assert.match(await (await site.get(PAGE)).text(), /keeps the solution closed/);
  }));

Deno.test("learners cannot compare the solution with somebody else's attempt", () =>
  withFakeSite(async (site) => {
    const cookie = await learnerWith(site, "passed");
    await learnerWith(site, "passed");
    const otherSubmission = site.grading.all.at(-1)!;
    Object.assign(otherSubmission, { source: "let theirs = 1;\n" });

    const html =
      await (await site.get(`${PAGE}?attempt=${otherSubmission.id}`, { headers: { cookie } }))
        .text();

    assert.match(html, /let mine/);
    assert.doesNotMatch(html, /let theirs/);
  }));

Deno.test("an instructor sees the solution without a pass", () =>
  withFakeSite(async ({ get, post, dataDir }) => {
    const token = await createInstructorToken(dataDir);
    const signedIn = await post("/teach/open", { body: new URLSearchParams({ token }) });
    const cookie = signedIn.headers.get("set-cookie")!.split(";")[0];

    assert.equal((await get(PAGE, { headers: { cookie } })).status, 200);
  }));
