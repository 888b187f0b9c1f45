import assert from "node:assert/strict";
import { chooseOwnProgram, listOwnPrograms, type RaftExercise } from "./own_programs.ts";

/** Creates an exercise whose attempts are `[day, standing]`, newest first. */
function exerciseWith(
  slug: string,
  attempts: readonly (readonly [day: number, standing: "passed" | "failed"])[],
): RaftExercise {
  return {
    ...{ slug, title: slug, ignoresWrites: false },
    attempts: attempts.map(([day, standing]) => ({
      id: `${slug} ${day}`,
      createdAt: `2026-12-0${day}T12:00:00.000Z`,
      standing,
    })),
  };
}

Deno.test("a link to the learner's own program opens the latest attempt that passed", () => {
  const drafts = { b: "draft" };
  const choose = (exercises: readonly RaftExercise[], drafts: Record<string, string> = {}) => {
    return chooseOwnProgram(exercises, listOwnPrograms(exercises, (name) => drafts[name]))?.key;
  };
  const [older, newer] = [
    exerciseWith("a", [[5, "failed"], [2, "passed"]]),
    exerciseWith("b", [[4, "failed"], [3, "passed"], [1, "passed"]]),
  ];

  assert.equal(choose([older, newer], drafts), "b 3");
  assert.equal(choose([newer, older], drafts), "b 3");
  assert.equal(choose([exerciseWith("a", [[1, "failed"]]), exerciseWith("b", [])], drafts), "a 1");
  assert.equal(choose([exerciseWith("a", []), exerciseWith("b", [])], drafts), "draft of b");
  assert.equal(choose([exerciseWith("a", [])]), undefined);
});
