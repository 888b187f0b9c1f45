import assert from "node:assert/strict";
import { PLACES } from "@/content/places.ts";
import { ROOT } from "@/files/root.ts";
import { listExercises } from "@/server/exercises/exercises.ts";
import { listSources } from "@/tools/sources/list_sources.ts";

const README = await Deno.readTextFile("README.md");

Deno.test("the README counts the exercises, and lists each one in its track", async () => {
  const exercises = await listExercises(ROOT);
  const listed = [...README.matchAll(/^\| (.+?) \|(.*)$/gm)].flatMap(([, track, cell]) =>
    [...cell.matchAll(/\(exercises\/(.+?)\)/g)].map(([, slug]) => `${track}: ${slug}`)
  );

  assert.deepEqual(
    listed,
    exercises.map(({ slug }) => `${PLACES.get(`exercise/${slug}`)?.trackTitle}: ${slug}`),
  );
  assert.match(README, new RegExp(`^## ${exercises.length} exercises$`, "m"));
});

Deno.test("the README's map names every top-level folder with code", async () => {
  const [, map] = README.match(/^## The code\n\n(.*?)\n\n/ms)!;
  const folders = (await listSources()).flatMap((path) => path.match(/^[^/]+\//) ?? []);

  assert.deepEqual(new Set(folders).difference(new Set(map.split(/\s+/))), new Set());
});

Deno.test("the README's example throws the error that it shows", async () => {
  const [, code, firstLine] = README.match(/```ts\n(.*?)```.*?```text\n(.*?)\n```/s)!;
  const source = code.replace("truthlab/engine", import.meta.resolve("@/engine/mod.ts"));

  await assert.rejects(
    import(`data:application/typescript,${encodeURIComponent(source)}`),
    ({ message }: Error) => message.split("\n")[0] === firstLine,
  );
  const moduleComment = (await Deno.readTextFile("engine/mod.ts")).replace(/^ \* ?/gm, "");
  assert.ok(moduleComment.includes(code), "engine/mod.ts must open with the same example");
});
