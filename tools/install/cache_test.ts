import assert from "node:assert/strict";
import { withLock } from "./cache.mjs";

Deno.test("an empty lock file from a full disk does not block later commands", async () => {
  const folder = await Deno.makeTempDir();
  let runCount = 0;
  await Deno.writeTextFile(`${folder}/build.lock`, "");
  await Deno.utime(`${folder}/build.lock`, 0, 0);

  withLock(`${folder}/build`, () => runCount++);

  assert.equal(runCount, 1);
  assert.deepEqual([...Deno.readDirSync(folder)], []);
  await Deno.remove(folder);
});
