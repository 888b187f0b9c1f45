import assert from "node:assert/strict";
import { describeMissingEntry } from "./changelog.ts";
import releases from "@/server/backups/releases.json" with { type: "json" };

Deno.test("a release needs a heading of its own in the changelog, with text below it", () => {
  const changelog = "# Changelog\n\n## 1.10.0\n\n## 1.1.0\n\n- Keeps the data of 1.0.0.\n";

  assert.equal(describeMissingEntry(changelog, "1.1.0"), undefined);
  assert.match(describeMissingEntry(changelog, "1.10.0")!, /under "## 1\.10\.0"/);
  assert.match(describeMissingEntry(changelog, "1.0.0")!, /has no entry/);
});

Deno.test("CHANGELOG.md has an entry for every release", async () => {
  const changelog = await Deno.readTextFile("CHANGELOG.md");

  for (const version of Object.keys(releases)) {
    assert.equal(describeMissingEntry(changelog, version), undefined);
  }
});
