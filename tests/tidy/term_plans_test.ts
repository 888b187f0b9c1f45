import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { listSections } from "@/server/chapter/sections.ts";
import { listExercises } from "@/server/exercises/exercises.ts";

const PAGE = await Deno.readTextFile("docs/lectures.md");

Deno.test("the term plans name real lessons and exercises, each after what it needs", async () => {
  const columns = [await listSections(), await listExercises(ROOT)];
  const weeks = [...PAGE.matchAll(/^\| (\d+) +\|(.*?)\|(.*?)\|/gm)];
  assert.ok(weeks.length > 0);
  for (const [column, entries] of columns.entries()) {
    const earlier = new Set<string>();
    for (const [, week, ...cells] of weeks) {
      if (week === "1") earlier.clear();
      for (const [, slug] of cells[column].matchAll(/`(.+?)`/g)) {
        const entry = entries.find((each) => each.slug === slug);
        assert.ok(entry, `${slug} does not exist`);
        assert.deepEqual(entry.needs.filter((need) => !earlier.has(need)), [], `${slug} is early`);
        earlier.add(slug);
      }
    }
  }
});
