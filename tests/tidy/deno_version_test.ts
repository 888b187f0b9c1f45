import assert from "node:assert/strict";
import { MANUAL_PAGES } from "@/tests/support/manual_pages.ts";

/** Files that contain the version of Deno, other than the manual. */
const VERSION_PATTERNS: Readonly<Record<string, RegExp>> = {
  ".ci/run": /DENO_VERSION=(\d+\.\d+\.\d+)/g,
  "deploy/Containerfile": /deno@(\d+\.\d+\.\d+)/g,
  "package.json": /"@deno\/[\w-]+": "(\d+\.\d+\.\d+)"/g,
};

Deno.test("all files name the same version of Deno", async () => {
  const manual = MANUAL_PAGES.map((path) => Deno.readTextFileSync(path)).join("\n");
  const versions = new Set(manual.match(/(?<=deno@)\d+\.\d+\.\d+/g));
  for (const [path, pattern] of Object.entries(VERSION_PATTERNS)) {
    const versionsInFile = [...(await Deno.readTextFile(path)).matchAll(pattern)];
    assert.ok(versionsInFile.length > 0, `${path} names no version`);
    for (const [, version] of versionsInFile) versions.add(version);
  }

  assert.equal(versions.size, 1, [...versions].join());
});

Deno.test("package.json and deno.json have the same version", async () => {
  const [npm, deno] = await Promise.all(
    ["package.json", "deno.json"].map(async (path) => JSON.parse(await Deno.readTextFile(path))),
  );

  assert.equal(npm.version, deno.version);
});
