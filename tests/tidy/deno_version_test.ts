import assert from "node:assert/strict";

/** Files that contain the version of Deno. */
const VERSION_PATTERNS: Readonly<Record<string, RegExp>> = {
  "README.md": /deno@(\d+\.\d+\.\d+)/g,
  ".ci/run": /DENO_VERSION=(\d+\.\d+\.\d+)/g,
  "deploy/Containerfile": /deno@(\d+\.\d+\.\d+)/g,
  "package.json": /"@deno\/[\w-]+": "(\d+\.\d+\.\d+)"/g,
  "CONTRIBUTING.md": /deno@(\d+\.\d+\.\d+)/g,
  "docs/hosting.md": /deno@(\d+\.\d+\.\d+)/g,
  "docs/deployment.md": /deno@(\d+\.\d+\.\d+)/g,
  "docs/upgrading.md": /deno@(\d+\.\d+\.\d+)/g,
  "docs/gradescope.md": /deno@(\d+\.\d+\.\d+)/g,
  "docs/grading.md": /deno@(\d+\.\d+\.\d+)/g,
  "docs/learn.md": /deno@(\d+\.\d+\.\d+)/g,
  "docs/teaching.md": /deno@(\d+\.\d+\.\d+)/g,
};

Deno.test("all files name the same version of Deno", async () => {
  const versions = new Set<string>();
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
