import assert from "node:assert/strict";
import type { GradedProgram } from "../check/grade_programs.ts";
import { checkPort, countEqualPorts, listOriginals } from "./score_translation.ts";

function createGraded(folder: string, name: string, score: number, failed: string): GradedProgram {
  const checks = ["a", "b", "c"].map((name) => ({
    name,
    verdict: name === failed ? "failed" : "passed",
  }));
  const program = { slug: "x", kind: "wrong", path: `solutions/x/${folder}mutants.ts: ${name}` };
  return { program, verdict: { score, checks } } as unknown as GradedProgram;
}

const originals = ["same", "points", "checks", "unported"].map((name) =>
  createGraded("", name, 40, "a")
);
const ports = [
  createGraded("python/", "same", 40, "a"),
  createGraded("python/", "points", 50, "a"),
  createGraded("python/", "checks", 40, "b"),
  createGraded("python/", "new", 0, "b"),
];

Deno.test("a port must get the points of its original, and fail the same checks", () => {
  assert.deepEqual(ports.map((port) => checkPort(port, originals).length), [0, 1, 1, 0]);
  assert.deepEqual(countEqualPorts(ports, originals), { count: 1, of: 3 });
});

Deno.test("listOriginals() leaves out programs without a port", () => {
  const [all, ported] = [originals, ports].map((each) => each.map(({ program }) => program));
  assert.deepEqual(listOriginals(all, ported), all.slice(0, 3));
});
