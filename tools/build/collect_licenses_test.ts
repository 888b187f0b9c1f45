import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { formatLicenses } from "./collect_licenses.ts";

const text = await formatLicenses(ROOT);

Deno.test("the licenses include those of Python and the fonts", () => {
  for (
    const title of [
      "PYTHON SOFTWARE FOUNDATION LICENSE VERSION 2",
      "Mozilla Public License Version 2.0",
      "SIL OPEN FONT LICENSE Version 1.1",
    ]
  ) assert.ok(text.includes(title), title);
});

Deno.test("the licenses name every package in the site's bundle, and none for tests", () => {
  // The bundle has a comment with the path of each file.
  const bundle = Deno.readTextFileSync("_fresh/site/main.js");
  const packages = new Set(
    bundle.matchAll(/^\/\/ node_modules\/\.deno\/(.+?)@([\d.]+)/gm)
      .map(([, name, version]) => `${name.replace("+", "/")} ${version}`),
  );

  assert.ok(packages.size > 30, `${packages.size} packages`);
  assert.deepEqual([...packages].filter((title) => !text.includes(`\n${title}`)), []);
  assert.doesNotMatch(text, /^playwright-core /m);
});
