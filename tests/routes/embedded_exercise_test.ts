/** Exercises in the text of a section, as the server renders them. */
import assert from "node:assert/strict";
import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import Workspace from "@/islands/Workspace.tsx";
import { createCohort, findCohort } from "@/server/classes/cohorts.ts";
import { joinCohort } from "@/server/classes/roster/members.ts";
import { insertLearnerIfMissing } from "@/server/learners/learners.ts";
import { createVisitorHeaders } from "../server/visitors.ts";
import { FAKE_EXERCISE, withFakeSite } from "../server/with_fake_site.ts";

const { slug } = FAKE_EXERCISE;
const SECTION = "/chapter/vector-clocks";

Deno.test("a section has the learner's program and due time, and its offline copy has neither", () =>
  withFakeSite(async ({ db, get, grading, sessions }) => {
    const { learner, cookie } = await sessions.newLearner(new Request("http://localhost:8000/"));
    const rules = { lateRule: "mark", hiddenNames: "all", solutionsOpen: "passed" } as const;
    const cohort = { name: "Night class", timeZone: "UTC", latePercent: 10, ...rules };
    const id = await createCohort(db, cohort, { actorId: "t", slugs: [slug] });
    await db.updateTable("cohort_exercises").set({ due_at: "2099-01-05T12:00:00.000Z" }).execute();
    await insertLearnerIfMissing(db, { id: learner.id, name: "Ada", createdAt: "2026" });
    await joinCohort(db, (await findCohort(db, id))!.join_code, learner.id);
    await grading.submit(learner.id, slug, "// Written by Ada");

    const own = await (await get(SECTION, { headers: { cookie: cookie.split(";")[0] } })).text();
    const anonymous = await get(SECTION);

    assert.match(own, /Night class.*2099/s);
    assert.match(own, /<textarea[^>]*>\/\/ Written by Ada/);
    assert.equal(anonymous.headers.get("set-cookie"), null);
    assert.doesNotMatch(await anonymous.text(), /Night class|Written by Ada/);
  }));

Deno.test("a section says which of its exercises the site does not have", () =>
  withFakeSite(async (site) => {
    const response = await site.get("/chapter/crdts");
    const headers = await createVisitorHeaders(site, "instructor");
    const forStaff = await site.get("/chapter/crdts", { headers });

    assert.equal(response.status, 200);
    assert.match(await response.text(), /This exercise is not available/);
    assert.match(await forStaff.text(), /This site has no exercise “gcounter”/);
  }));

Deno.test("two exercises in one section share no id", () => {
  const [one, other] = ["one", "other"].map((slug) => {
    const exercise = {
      ...{ slug, title: slug, starter: "", source: "", apiSource: "", checkHints: {} },
      ...{ stages: [], recipeNumbers: [], attempts: [], showsPoints: false, nextStop: undefined },
      ...{ languages: ["typescript", "python"] as const, checkHintsByLanguage: {}, taskRules: {} },
      sourceByLanguage: {},
      hints: { slug, count: 2, groups: [[1, 2]], shown: ["A hint."], shownNumbers: [1] },
    };
    const props = { exercise, taskHtml: "", isEmbedded: true };
    return renderToString(h(Workspace, props)).match(/ id="[^"]*"/g)!;
  });

  assert.deepEqual(one.filter((id) => other.includes(id)), []);
});
