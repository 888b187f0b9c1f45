import assert from "node:assert/strict";
import { readRoster } from "./read_roster.ts";
import { writeRoster } from "./list_people.ts";

const EMPTY_FIELDS = { email: null, entryId: null, member: null, studentNumber: null };

Deno.test("writeRoster() escapes names that a spreadsheet would read as formulas", () => {
  const names = ["=1+1", "+1", "-1", "@SUM(A1)", "\t=1", 'Ada "A", L'];

  const lines = writeRoster(names.map((name) => ({ name, ...EMPTY_FIELDS }))).trim().split("\r\n")
    .slice(1);

  for (const line of lines.slice(0, -1)) assert.match(line, /^"?'/);
  assert.equal(lines.at(-1), '"Ada ""A"", L",,,,,');
});

Deno.test("readRoster() reads what writeRoster() writes", async () => {
  const eve = { name: "=Eve", email: "eve@uni.example", studentNumber: "0017" };

  const text = writeRoster([{
    ...EMPTY_FIELDS,
    ...eve,
    member: { id: "eve", name: "Eve", joinedAt: "2026-11-24", email: null },
  }]);

  assert.deepEqual((await readRoster(new TextEncoder().encode(text))).entries, [eve]);
});
