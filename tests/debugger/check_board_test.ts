import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { fillBoard } from "@/explanations/board/fill_board.ts";
import { readExerciseFolders } from "@/tools/check/exercise_folders.ts";
import { listTestPrograms } from "@/tools/check/grade_programs.ts";
import { checkBoard } from "./check_board.ts";
import { findFailure } from "./check_worker.ts";

const programs = (await readExerciseFolders(["paxos"])).flatMap(listTestPrograms);
const failure = await findFailure(programs.find(({ path }) => path.endsWith(" promise_not_saved")));

const editRows = (edit) => (layout, step) => ({
  tables: fillBoard(layout, step).tables.map((table) => ({ ...table, rows: table.rows.map(edit) })),
});
const editValues = (edit) =>
  editRows((row) => ({
    ...row,
    cells: row.cells.map(({ values }) => ({ values: values.map(edit) })),
  }));

/** Wrong boards, by the complaint that each must cause. */
const LIES = {
  "changes later": (layout, step) => fillBoard(layout, Math.max(0, step - 1)),
  "is not pending": editRows((row) => ({ ...row, node: "n2" })),
  "is not under": editRows((row) => ({ ...row, cells: row.cells.toReversed() })),
  '"7" is': editValues((value) => ({ ...value, text: value.text.replace(/^3$/, "7") })),
  "change is not marked": editValues((value) => ({ ...value, change: undefined })),
  "it exists": editValues((value) => ({ ...value, kind: "absent" })),
};

Deno.test("a true board gets no complaint", () => assert.deepEqual(checkBoard(failure), []));

for (const [complaint, fill] of Object.entries(LIES)) {
  Deno.test(`a tampered board gets the complaint "${complaint}"`, () =>
    assert.ok(checkBoard(failure, fill).join().includes(complaint)));
}
