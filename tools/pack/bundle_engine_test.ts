import assert from "node:assert/strict";
import { ROOT } from "@/lib/root.ts";
import { stopBundler } from "../build/bundle.ts";
import { bundleEngine } from "./bundle_engine.ts";

Deno.test("the committed build of the engine matches its source", async () => {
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
    await stopBundler();
    await Deno.remove(folder, { recursive: true });
  }
});
