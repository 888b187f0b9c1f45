/** An exercise's task, hints and files in each language. */
import assert from "node:assert/strict";
import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import { ROOT } from "@/files/root.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { readExercise } from "@/server/exercises/exercises.ts";
import {
  loadTaskVersions,
  OtherLanguageNote,
  TaskVersions,
} from "@/server/exercises/TaskVersions.tsx";
import { FAKE_EXERCISE, withFakeSite } from "../server/with_fake_site.ts";

const { slug } = FAKE_EXERCISE;

Deno.test("an exercise's page and its section have the task in both languages, and no id twice", () =>
  withFakeSite(async ({ get }) => {
    for (const path of [`/exercises/${slug}`, "/chapter/vector-clocks"]) {
      const html = (await (await get(path)).text()).replace(/<script.*?<\/script>/gs, "");
      const ids = html.match(/ id="[^"]*"/g)!;

      assert.match(html, /data-for-language="typescript"><div class="task-text/);
      assert.match(html, /data-for-language="python"><div class="task-text/);
      assert.deepEqual(ids.filter((id, index) => ids.indexOf(id) < index), []);
    }
  }));

Deno.test("a missing or forbidden language is replaced, and a sentence says why", async () => {
  const render = async (offered: LanguageName[], allowed: LanguageName[]) => {
    const versions = await loadTaskVersions(slug, { offered, allowed });
    return renderToString(h(OtherLanguageNote, { versions })) +
      renderToString(h(TaskVersions, { versions, children: ({ language }) => language }));
  };

  const missing = await render(["typescript"], ["typescript"]);
  const forbidden = await render(["typescript", "python"], ["python"]);

  assert.match(missing, /"python"[^>]*>This exercise has no Python version, so .* in TypeScript/);
  assert.match(missing, /"typescript python">typescript</);
  assert.match(forbidden, /"typescript"[^>]*>Your class does not allow TypeScript .* in Python/);
  assert.match(forbidden, /"python typescript">python</);
  assert.doesNotMatch(await render(["typescript", "python"], ["typescript", "python"]), /note/);
});

Deno.test("a hint that is opened once arrives in both languages, without the later ones", () =>
  withFakeSite(async ({ post }) => {
    const response = await post(`/api/exercises/${slug}/hints`, {
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ number: 1 }),
    });

    const { shown, shownByLanguage } = await response.json();
    assert.deepEqual([shown.length, shownByLanguage.python.length], [1, 1]);
  }));

Deno.test("everybody gets an exercise's files in a language, but no hint of a hidden check", () =>
  withFakeSite(async ({ get, grading }) => {
    grading.exercise = (slug) => readExercise(ROOT, slug);
    const files = await (await get("/api/exercises/gcounter/files?language=python")).json();

    assert.deepEqual(Object.keys(files), ["starter", "api", "checkHints"]);
    assert.equal(files.starter, await Deno.readTextFile("exercises/gcounter/python/starter.py"));
    assert.equal(files.api, await Deno.readTextFile("exercises/gcounter/python/api.py"));
    assert.ok(
      "no-exception: RangeError|ValueError" in files.checkHints &&
        !("merge-inflationary" in files.checkHints),
    );
    assert.match(
      files.checkHints["counts-alone"],
      /^Look at this replica/,
      "a list becomes one text",
    );
    assert.equal((await get("/api/exercises/..%2Fsolutions/files?language=python")).status, 404);
  }));
