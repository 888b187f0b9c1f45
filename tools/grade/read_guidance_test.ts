import assert from "node:assert/strict";
import { parseTaskRules } from "@/explanations/rules/task_rules.ts";
import { ROOT } from "@/files/root.ts";
import { LANGUAGES } from "@/languages/languages.ts";
import { readExerciseFiles } from "../exercise/exercise_files.ts";
import { readGuidance } from "./read_guidance.ts";

Deno.test("commands quote the task as the learner got it, in each language", async () => {
  for (const { name } of LANGUAGES) {
    const files = await readExerciseFiles(ROOT, "raft-election", name);

    const { taskRules } = await readGuidance("raft-election", name);

    assert.ok(taskRules!.length > 0);
    assert.deepEqual(taskRules, parseTaskRules(files["README.md"]));
  }
});
