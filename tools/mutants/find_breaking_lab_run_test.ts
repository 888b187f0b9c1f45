import assert from "node:assert/strict";
import { ROOT } from "@/files/root.ts";
import { judgeDailyRun } from "@/server/practice/judge_run.ts";
import { compileRaft } from "../build/mistakes/read_raft_mistakes.ts";
import { findBreakingLabRun } from "./find_breaking_lab_run.ts";

Deno.test("findBreakingLabRun() finds a short run that breaks a mutant, but not the correct program", async () => {
  const { mutant, correct } = await compileRaft(ROOT, "raft-election/refusals_count");

  const labRun = findBreakingLabRun(mutant!, correct)!;

  assert.equal(
    await judgeDailyRun({ ...labRun, code: mutant! }, labRun.run),
    labRun.run.split(".").length,
  );
  assert.equal(await judgeDailyRun({ ...labRun, code: correct }, labRun.run), undefined);
});
