import assert from "node:assert/strict";
import { ROOT } from "@/lib/root.ts";
import { PLACES } from "@/server/path/places.ts";
import { listExercises } from "@/server/exercises/exercises.ts";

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

Deno.test("the README's example throws the error that it shows", async () => {
  const [, code, firstLine] = README.match(/```ts\n(.*?)```.*?```text\n(.*?)\n```/s)!;
  const source = code.replace("truthlab/engine", import.meta.resolve("@/engine/mod.ts"));

  await assert.rejects(
    import(`data:application/typescript,${encodeURIComponent(source)}`),
    ({ message }: Error) => message.split("\n")[0] === firstLine,
  );
});
