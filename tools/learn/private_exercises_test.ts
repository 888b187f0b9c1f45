import assert from "node:assert/strict";
import { loadPrivateExercise } from "./private_exercises.ts";

const SITE = "https://course.example";
const EXERCISE = { slug: "secret-lab" };
const ANSWERS = {
  "/learn/site.json": { hasPrivateExercises: true },
  "/api/token": { name: "Ada", hasAccount: true, cohorts: [] },
  "/api/exercises/secret-lab/learn.json": { exercise: EXERCISE, checks: "" },
};

Deno.test("a private exercise that was downloaded once also loads offline", async () => {
  const realFetch = fetch;
  const variables = { XDG_CACHE_HOME: await Deno.makeTempDir(), TRUTHLAB_TOKEN: "truthlab_a" };
  using restore = new DisposableStack();
  restore.defer(() => globalThis.fetch = realFetch);
  for (const [name, value] of Object.entries(variables)) {
    const old = Deno.env.get(name);
    Deno.env.set(name, value);
    restore.defer(() => old === undefined ? Deno.env.delete(name) : Deno.env.set(name, old));
  }
  globalThis.fetch = (url) => Promise.resolve(Response.json(ANSWERS[new URL(url).pathname]));
  assert.deepEqual(await loadPrivateExercise(SITE, "secret-lab"), EXERCISE);

  globalThis.fetch = () => Promise.reject(new TypeError("fetch failed"));

  assert.deepEqual(await loadPrivateExercise(SITE, "secret-lab"), EXERCISE);
  assert.equal(await loadPrivateExercise(SITE, "another-lab"), undefined);
});
