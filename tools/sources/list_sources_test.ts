import assert from "node:assert/strict";
import { listFiles } from "@/files/hash_files.ts";
import { listFiles as listInstalledFiles } from "../install/cache.mjs";
import { listProject } from "./list_sources.ts";

Deno.test("checks, builds and hashes do not see Finder's files", async () => {
  const root = await Deno.makeTempDir();
  await Deno.mkdir(`${root}/graders`);
  for (const name of ["a.ts", "._a.ts", ".DS_Store"]) {
    await Deno.writeTextFile(`${root}/graders/${name}`, "");
  }

  assert.deepEqual(await listProject(root), [`${root}/graders/a.ts`]);
  assert.deepEqual(await listFiles(root, ["graders"]), ["graders/a.ts"]);
  assert.deepEqual(listInstalledFiles(root, ["graders"]), ["graders/a.ts"]);
});
