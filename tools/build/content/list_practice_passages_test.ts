import assert from "node:assert/strict";
import MiniSearch from "minisearch";
import { ROOT } from "@/files/root.ts";
import { findHits, INDEX_OPTIONS } from "@/lib/search.ts";
import { listPracticePassages } from "./list_practice_passages.ts";

Deno.test("the search finds each way to practice by its name, and by those of its tasks", async () => {
  const index = new MiniSearch(INDEX_OPTIONS);
  index.addAll(await listPracticePassages(ROOT));
  const findFirst = (query) => findHits(index, query)[0]?.path;

  assert.equal(findFirst("Break a cluster"), "/break");
  assert.equal(findFirst("Break a program"), "/find");
  assert.equal(findFirst("a server that lies"), "/break");
  assert.equal(findFirst("Spreading news"), "/find");
});
