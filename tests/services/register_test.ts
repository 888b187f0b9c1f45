/** Compares a derived suite with one that was written by hand, on that exercise's programs. */
import { assertPasses, grade } from "./grade_service.ts";
import assert from "node:assert/strict";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms } from "@/tools/check/grade_programs.ts";
import { serviceSuite } from "@/engine/mod.ts";

/** The service of quorum-register, as its task describes it. Its clocks jump only before a run. */
const register = serviceSuite({
  slug: "quorum-register",
  node: "QuorumRegister",
  nodes: { min: 2, max: 9, hasSparseIds: true },
  faults: ["loss", "duplication", "delay", "partition", "pause", "clock drift"],
  promise: "one copy",
  answersWithinMs: 3000,
  worksWith: "a majority",
  commands: { write: { value: { stem: "v", unusual: ["", "null", "0", "a:b"] } }, read: {} },
  initial: null,
  updates: { write: (_: string | null, { value }) => [value] },
  reads: { read: (value) => value },
  examples: {
    "write, then read elsewhere": "n1 write Ana; n2 read",
    "a node misses a write": "partition n1 n2 | n3; n1 write Ana; heal; n3 read",
  },
});

const [folders] = await readExerciseFolders([register.slug]);
const { solution = [], variant = [], wrong = [] } = Object.groupBy(
  listTestPrograms(folders),
  ({ kind }) => kind,
);

Deno.test("the derived suite passes every right register", () => {
  assert.ok(variant.length >= 15);
  for (const { source } of [...solution, ...variant]) assertPasses(register, source);
});

Deno.test("the derived suite fails nine in ten wrong registers", () => {
  const missed = wrong.filter(({ source }) => grade(register, source).verdict !== "failed");

  assert.ok(missed.length < wrong.length / 10, missed.map(({ path }) => path).join("\n"));
});
