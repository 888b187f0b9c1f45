/** Forms about platforms and their courses overwrite no change that their sender has not seen. */
import assert from "node:assert/strict";
import { listCourses } from "@/server/lti/courses.ts";
import { listPlatforms } from "@/server/lti/platforms.ts";
import { readFormFields } from "@/tests/support/read_forms.ts";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { startTerm, toSettingsForm } from "./start_term.ts";
import { pathOf, post, send, type Term, toText } from "./term.ts";
import { openTermSite } from "./term_site.ts";

const RULES = { lateRule: "mark", solutionRule: "due" } as const;

async function withTerm(body: (term: Term) => Promise<void>): Promise<void> {
  using clock = stopClock(0);
  await using site = await openTermSite();
  await body(await startTerm(site, clock, { platform: "moodle", second: "own class", ...RULES }));
}

async function load({ instructor }: Term, path: string, form: string) {
  return readFormFields((await send(instructor, path)).text, form);
}

Deno.test("an old form for a gradebook keeps the setting that it did not edit", () =>
  withTerm(async (term) => {
    const [cohort] = term.cohorts;
    const path = `${pathOf(cohort)}/settings`;
    const loaded = { ...await load(term, path, "Gradebook of"), deed: "gradebook" };

    await post(term.instructor, path, { ...loaded, zeros: "on" });
    await post(term.instructor, path, { ...loaded, columns: "" });

    const [course] = await listCourses(term.site.services.db, cohort.siteId);
    assert.deepEqual([course.makes_columns, course.sends_zeros], [0, 1]);
  }));

Deno.test("an old form moves no course that it did not show", () =>
  withTerm(async (term) => {
    const { instructor, cohorts: [a, b], site: { services: { db } } } = term;
    const [pathA, pathB] = [a, b].map((cohort) => `${pathOf(cohort)}/settings`);
    const newPath = await post(instructor, "/teach/cohorts/new", toSettingsForm("C", RULES));
    const move = { deed: "move course", cohort: newPath.split(/[/?]/)[3] };
    const [formA, formB] = [
      await load(term, pathA, "move course"),
      await load(term, pathB, "move course"),
    ];
    await post(instructor, pathB, { ...formB, ...move, cohort: a.siteId });

    const gone = await send(instructor, pathB, { ...formB, ...move });
    const refused = await send(instructor, pathA, { ...formA, ...move });

    assert.match(toText(gone.text), /opens another class by now/);
    assert.match(toText(refused.text), /The class that B opens/);
    assert.equal((await listCourses(db, a.siteId)).length, 2);
    const confirmed = readFormFields(refused.text, "Save mine anyway");
    for (const _ of ["click", "click"]) await post(instructor, pathA, confirmed);
    assert.equal((await listCourses(db, move.cohort)).length, 2);
  }));

Deno.test("old forms neither replace nor remove a platform that has changed", () =>
  withTerm(async (term) => {
    const { instructor, site: { services: { db } } } = term;
    const path = "/teach/platforms";
    const [{ name, issuer, client_id, login_url, token_url, keys_url }] = await listPlatforms(db);
    const platform = { name, issuer, client_id, login_url, token_url, keys_url, action: "add" };
    const adding = await load(term, path, "keys_url");
    const removing = { ...await load(term, path, 'value="remove"'), action: "remove" };
    await post(instructor, path, { ...adding, ...platform, deployment_id: "7" });

    for (const fields of [{ ...adding, ...platform, name: "Renamed" }, removing]) {
      const { status, text } = await send(instructor, path, fields);
      assert.equal(status, 409);
      assert.match(toText(text), /Deployment ID: 7.*Changed by you/s);
    }
    assert.equal((await listPlatforms(db))[0].deployment_id, "7");
  }));
