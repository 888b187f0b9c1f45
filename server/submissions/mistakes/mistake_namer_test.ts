import assert from "node:assert/strict";
import { applyEdits } from "@/lib/apply_edits.ts";
import { ROOT } from "@/lib/root.ts";
import { openGrader } from "../grader/grader.ts";

const SLUG = "raft-election";

Deno.test("a Raft that does not save its vote gets that name", async () => {
  const grader = await openGrader({ root: ROOT, slugs: [SLUG] });
  try {
    const solution = await Deno.readTextFile(`solutions/${SLUG}/solution.ts`);
    const source = applyEdits(solution, [["      this.save();\n", ""]]);
    assert.equal(await grader.nameMistake(SLUG, source), "forgets_vote");
  } finally {
    await grader.close();
  }
});
