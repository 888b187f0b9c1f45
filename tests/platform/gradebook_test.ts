/** Tests marked "recorded" expect the numbers that Moodle 4.5.5 gave. */
import assert from "node:assert/strict";
import { setUpCourse } from "./set_up_course.ts";
import type { Column, Grade, PlatformKind } from "./state.ts";

/** Returns the actions on Ada's cell in a link's column, or in one that the tool created. */
async function setUpCell(kind: PlatformKind, owner: Column["owner"] = "tool") {
  const { platform, course, ada, call, score, columnsUrl } = setUpCourse(kind);
  await call("POST", columnsUrl, { label: "Own", scoreMaximum: 100 });
  const column = course.readGradebook().find((each) => each.owner === owner)!;
  const url = new URL(column.url.replace(/\?|$/, "/results$&"));
  url.searchParams.set("user_id", ada.id);
  const fetchResult = async () => (await call("GET", url.href)).body[0];
  const cell = {
    fetchResult,
    send: (scoreGiven?: number) => score({ scoreGiven }, column.url),
    enter: (grade: Grade) => course.gradeByHand(column, ada, grade),
    deleteColumn: () => call("DELETE", column.url),
    async expect(expected: string | undefined) {
      const result = await fetchResult();
      const text = `${result?.resultScore ?? "-"}/${result?.resultMaximum ?? "-"}`;
      assert.equal(result && text, expected);
    },
  };
  const listOverwrites = () =>
    platform.overwrites.map((each) => [each.before.points, each.after.points, each.wasVisible]);
  return { platform, course, ada, column, cell, listOverwrites };
}

Deno.test("recorded: an emptied cell has a result, unless empty ones are omitted", async () => {
  const { platform, cell } = await setUpCell("moodle");
  await cell.send(90);
  cell.enter({});
  await cell.expect("-/-");
  platform.omitEmptyResults(true);
  await cell.expect(undefined);
});

Deno.test("recorded: a cell keeps its maximum until it is written again", async () => {
  const { course, column, cell } = await setUpCell("moodle");
  await cell.send(85);
  course.editColumn(column, { maximum: 20 });
  await cell.expect("85/100");
  await cell.send(85);
  await cell.expect("17/20");
});

Deno.test("recorded: on a scale of two items, both 0 and 70 are the first", async () => {
  const { course, column, cell } = await setUpCell("moodle", "link");
  course.editColumn(column, { scale: 2 });
  for (const [score, item] of [[100, 2], [0, 1], [70, 1]]) {
    await cell.send(score);
    await cell.expect(`${item}/2`);
  }
});

Deno.test("Moodle regrades a link's column, and reports the old maximum", async () => {
  const { course, column, cell } = await setUpCell("moodle", "link");
  await cell.send(80);
  course.editColumn(column, { maximum: 20, multiplicator: 0.5 });
  await cell.expect("8/100");
});

Deno.test("Canvas scales a result only if a person graded last", async () => {
  const { course, column, cell } = await setUpCell("canvas");
  course.editColumn(column, { maximum: 20 });
  cell.enter({ points: 10 });
  await cell.expect("10/20");
  await cell.send(85);
  course.editColumn(column, { maximum: 25 });
  await cell.expect("340/100");
  cell.enter({ points: 10 });
  await cell.expect("40/100");
});

Deno.test("Canvas's results hide a complete grade, and rename a merged user", async () => {
  const { platform, course, ada, column, cell } = await setUpCell("canvas");
  course.editColumn(column, { scale: 2 });
  platform.mergeUser(ada);
  await cell.send(5);
  await cell.expect("5/100");
  assert.equal(course.readGradebook()[1].grades[ada.id].points, 100);
  assert.notEqual((await cell.fetchResult()).userId, ada.id);
});

Deno.test("Canvas's excuse ends with any points, and shows only if it emptied a grade", async () => {
  const { course, ada, column, cell, listOverwrites } = await setUpCell("canvas");
  for (const score of [undefined, 0, 50]) {
    course.excuse(column, ada);
    await cell.send(score);
  }
  assert.deepEqual(listOverwrites(), [[undefined, 0, false], [undefined, 50, true]]);
});

Deno.test("Moodle loses feedback with any score, and an exclusion with its column", async () => {
  const { course, ada, column, cell, listOverwrites } = await setUpCell("moodle");
  course.excuse(column, ada);
  cell.enter({ comment: "See me" });
  for (const score of [undefined, 20]) await cell.send(score);
  await cell.deleteColumn();
  assert.deepEqual(listOverwrites(), [[undefined, undefined, true], [20, undefined, false]]);
});

for (const kind of ["moodle", "canvas"] as const) {
  Deno.test(`${kind}: a grade stays the person's until a score changes it`, async () => {
    const { cell, listOverwrites } = await setUpCell(kind);
    cell.enter({ points: 80 });
    for (const score of [80, 0, 10]) await cell.send(score);
    cell.enter({ points: 10 });
    await cell.send(20);
    for (const points of [50, 20]) cell.enter({ points });
    await cell.deleteColumn();
    assert.deepEqual(listOverwrites(), [[80, 0, true], [20, undefined, false]]);
  });
}
