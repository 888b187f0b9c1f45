import assert from "node:assert/strict";
import { holdBuild } from "@/server/site/hold_build.ts";
import { holdFile, removeUnusedBuilds } from "./remove_unused_builds.ts";

async function makeBuild(root: string, buildId: string): Promise<void> {
  await Deno.mkdir(`${root}/_fresh/styles`, { recursive: true });
  await Deno.writeTextFile(`${root}/_fresh/styles/a.css`, "");
  const files = { "/a.css": { path: "_fresh/styles/a.css" } };
  await Deno.writeTextFile(`${root}/_fresh/manifest.json`, JSON.stringify({ buildId, files }));
}

Deno.test("a build stays while a site holds it, however many newer ones there are", async () => {
  const folder = await Deno.makeTempDir();
  const list = () => [...Deno.readDirSync(folder)].map(({ name }) => name).sort().join("");
  for (const [time, name] of [..."abcde"].entries()) {
    await makeBuild(`${folder}/${name}`, name);
    await Deno.utime(`${folder}/${name}`, time, time);
  }

  {
    using build = await holdBuild(`${folder}/a`);
    await removeUnusedBuilds(folder);
    assert.equal(list(), "ade");
    assert.equal(await build.isPresent(), true);
  }
  await removeUnusedBuilds(folder);

  assert.equal(list(), "de");
});

Deno.test("a site notices if its build is replaced, or a part of it is deleted", async () => {
  const root = await Deno.makeTempDir();
  await makeBuild(root, "one");
  using build = await holdBuild(root);

  await makeBuild(root, "two");
  assert.equal(await build.isPresent(), false);
  await makeBuild(root, "one");
  assert.equal(await build.isPresent(), true);
  await Deno.remove(`${root}/_fresh/styles`, { recursive: true });
  assert.equal(await build.isPresent(), false);
});

Deno.test("an old bundle leaves with its parts and caches, and other files stay", async () => {
  const folder = await Deno.makeTempDir();
  await Deno.writeTextFile(`${folder}/manifest.json`, "");
  await Deno.utime(`${folder}/manifest.json`, 0, 0);
  for (const [time, name] of [..."abcd"].entries()) {
    const bundle = `${folder}/child-${name}.js`;
    await Deno.writeTextFile(bundle, "");
    await Deno.mkdir(`${bundle}.parts`);
    for (const path of [bundle, `${bundle}.parts`]) await Deno.utime(path, time, time);
  }

  using _held = await holdFile(`${folder}/child-a.js`);
  await removeUnusedBuilds(folder, /^child-\w+/);

  assert.deepEqual(Array.from(Deno.readDirSync(folder), ({ name }) => name).sort(), [
    ...[..."acd"].flatMap((name) => [`child-${name}.js`, `child-${name}.js.parts`]),
    "manifest.json",
  ]);
});
