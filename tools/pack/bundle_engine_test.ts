import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { bundleEngine } from "./bundle_engine.ts";

// esbuild keeps a worker, which other tests in this process share.
const options = { sanitizeResources: false };

Deno.test("the committed build of the engine matches its source", options, async () => {
  const folder = await Deno.makeTempDir();
  try {
    await bundleEngine(ROOT, folder);

    for (const path of ["dist/engine.js", "dist/engine.d.ts"]) {
      assert.ok(
        await Deno.readTextFile(`${folder}/${path}`) === await Deno.readTextFile(`${ROOT}/${path}`),
        `${path} is out of date: run \`deno task pack --engine\`, and commit the result`,
      );
    }
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});
