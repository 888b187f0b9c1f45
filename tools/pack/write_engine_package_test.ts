import assert from "node:assert/strict";
import { listFiles } from "@/files/hash_files.ts";
import { writeEnginePackage } from "./write_engine_package.ts";

Deno.test("the engine's package stands alone", async (t) => {
  const folder = await Deno.makeTempDir();
  const read = (path: string) => Deno.readTextFile(`${folder}/package/${path}`);
  await writeEnginePackage(`${folder}/package`);

  await t.step("it has the engine, its types, a license and a README", async () => {
    assert.deepEqual(
      (await listFiles(folder, ["package"])).map((path) => path.replace("package/", "")).sort(),
      ["LICENSE", "README.md", "dist/engine.d.ts", "dist/engine.js", "package.json"],
    );
  });

  await t.step("it needs no other package, and has the notice of the one it contains", async () => {
    assert.doesNotMatch(await read("package.json"), /dependencies|"scripts"|"bin"/i);
    assert.doesNotMatch(await read("dist/engine.js") + await read("dist/engine.d.ts"), /^import /m);
    assert.match(await read("dist/engine.js"), /code from pure-rand[^*]+Copyright/);
  });

  await t.step("its README is the guide, without links to other files", async () => {
    const readme = await read("README.md");

    assert.match(readme, /^# The engine\n/);
    assert.match(readme, /\(`docs\/writing\.md` in the repository\)/);
    assert.match(readme, /\]\(#reference-for-check\).*^## Reference for `check\(\)`$/ms);
    assert.match(readme, /\]\(#suites\).*^## Suites$/ms);
    assert.doesNotMatch(readme, /docs\/(?:engine|check|suites)\.md/);
    assert.doesNotMatch(readme, /\]\([\w./-]+(?:#[\w-]+)?\)/);
  });

  await Deno.remove(folder, { recursive: true });
});
