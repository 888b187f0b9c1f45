/** A class's records of an exercise that the site no longer has. */
import assert from "node:assert/strict";
import { listCohortExercises } from "@/server/classes/cohorts.ts";
import { GRADEBOOK_FORMATS } from "@/server/classes/grades/gradebook_csv.ts";
import { FAKE_EXERCISE } from "@/tests/server/with_fake_site.ts";
import { inClass } from "./in_class.ts";

const { slug, title } = FAKE_EXERCISE;

Deno.test("pages and exports keep the scores of a missing exercise, under its slug", () =>
  inClass(async ({ site, ask, passOn }) => {
    await passOn(10);
    const exports = [...GRADEBOOK_FORMATS, "csv", "json"]
      .map((format) => `/exports/grades?format=${format}`);
    const readExports = async () =>
      (await Promise.all(exports.map((path) => ask(path)))).map(({ html }) => html);
    const before = await readExports();

    site.grading.exercises = () => Promise.resolve([]);
    site.grading.exercise = () => Promise.resolve(undefined);

    assert.deepEqual(await readExports(), before.map((text) => text.replaceAll(title, slug)));
    assert.match(before.at(-1)!, /"score": ?100/);
    const pages = ["", "/exports", "/exports/programs", "/learners/ada", `/exercises/${slug}`];
    for (const path of [...pages, `/checkoffs/${slug}/ada`]) {
      const { status, html } = await ask(path);
      assert.deepEqual([status, html.includes(slug)], [200, true], path);
    }
  }));

Deno.test("an instructor can remove a missing exercise from a class", () =>
  inClass(async ({ site, db, id, ask }) => {
    site.grading.exercises = () => Promise.resolve([]);
    assert.match((await ask("/exercises")).html, /The site lacks this exercise/);

    await ask("/exercises", { [`use-${slug}`]: "", [`shown-${slug}`]: "/2020-01-20T12:00" });

    assert.deepEqual(await listCohortExercises(db, id), []);
  }));
