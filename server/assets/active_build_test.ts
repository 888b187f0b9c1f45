import assert from "node:assert/strict";
import { readBuild } from "./active_build.ts";

Deno.test("readBuild() takes the scripts of Fresh's own builder if that build is in use", async () => {
  const root = await Deno.makeTempDir();
  const islands = { "islands/figures/Clock.tsx": "/_fresh/Clock-123.js" };
  const files = { "/styles.css": {}, "/_fresh/Clock-123.js": {} };
  const folder = "_fresh/static/_fresh/js/real";
  await Deno.mkdir(`${root}/${folder}`, { recursive: true });
  await Deno.writeTextFile(`${root}/_fresh/manifest.json`, JSON.stringify({ islands, files }));
  for (const name of ["Clock.js", "metafile.json"]) {
    await Deno.writeTextFile(`${root}/${folder}/${name}`, "");
  }

  const [adapter, real] = ["adapter", "real"].map((buildId) => readBuild(root, buildId));
  await Deno.remove(root, { recursive: true });

  assert.deepEqual([adapter.islands, adapter.files], [islands, files]);
  assert.deepEqual(real.islands, { "islands/figures/Clock.tsx": "/_fresh/js/real/Clock.js" });
  assert.deepEqual(Object.keys(real.files), ["/styles.css", "/_fresh/js/real/Clock.js"]);
  assert.equal(real.files["/_fresh/js/real/Clock.js"].path, `${folder}/Clock.js`);
});
