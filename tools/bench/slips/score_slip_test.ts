import assert from "node:assert/strict";
import { scoreLines } from "./score_slip.ts";

const source = "function run(): void {\nif (a) {\nb();\nc();\nd();\n}\n}";

Deno.test("a slip is reached at its statement or beside a deletion, but not at the branch around it", () => {
  const score = (line: number, ...shown: number[]) => scoreLines({ source, line }, shown);

  assert.deepEqual(score(4, 4, 4), { isReached: true, lineCount: 1, chance: 0.25 });
  assert.deepEqual(score(4, 2, 3), { isReached: false, lineCount: 2, chance: 0.5 });
  assert.deepEqual(score(3.5, 3), { isReached: true, lineCount: 1, chance: 0.5 });
});
