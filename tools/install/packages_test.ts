import assert from "node:assert/strict";
import { hasPackages, locateStamp, STAMPS_FOLDER } from "./packages.ts";

Deno.test("all packages include those of the site, and a new lock file outdates both sets", async () => {
  const [root, folder] = [Deno.cwd(), await Deno.makeTempDir()];
  const listServed = async () => ({
    site: await hasPackages("site"),
    all: await hasPackages("all"),
  });
  await Deno.copyFile("deno.json", `${folder}/deno.json`);
  Deno.chdir(folder);
  try {
    await Deno.mkdir(STAMPS_FOLDER, { recursive: true });
    await Deno.writeTextFile(await locateStamp("site"), "");
    assert.deepEqual(await listServed(), { site: true, all: false });

    await Deno.rename(await locateStamp("site"), await locateStamp("all"));
    assert.deepEqual(await listServed(), { site: true, all: true });

    await Deno.writeTextFile("deno.lock", "{}");
    assert.deepEqual(await listServed(), { site: false, all: false });
  } finally {
    Deno.chdir(root);
  }
});
