import assert from "node:assert/strict";
import { assertWarmUpWorks, loadProgram, loadPythonSolution } from "@/tests/support/warm_ups.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import type { Program } from "../../warm_ups/program.ts";
import { listStoryEvents } from "../who_knew/friends.ts";
import { judgeEvents, type Verdict } from "./judge_events.ts";
import { HAPPENED_BEFORE_WARM_UP } from "./warm_up.ts";

/** A vector clock that lists the events it knows, so it looks nothing like the figure's. */
const CLOCK_AS_LIST = `
export const create = () => [];
export const increment = (clock, node) =>
  [...clock, node + ":" + clock.filter((event) => event.startsWith(node)).length];
export const merge = (one, other) => [...new Set([...one, ...other])];
const hasNews = (one, other) => one.some((event) => !other.includes(event));
export function compare(one, other) {
  if (hasNews(one, other)) return hasNews(other, one) ? "concurrent" : "after";
  return hasNews(other, one) ? "before" : "equal";
}`;

const loadClock = (source: string) => loadProgram(HAPPENED_BEFORE_WARM_UP, source, "exercise");

async function judgeProgram(program: Program): Promise<Verdict[]> {
  const events = listStoryEvents();
  await waitUntil("the program has answered", () => {
    judgeEvents(program, events);
    return !program.isWaiting;
  });
  return judgeEvents(program, events);
}

Deno.test("the warm-up's solution is right, and its starter is not", () =>
  assertWarmUpWorks(HAPPENED_BEFORE_WARM_UP));

Deno.test("the messages contradict the starter, and agree with the solution", async () => {
  const { starter, solution } = HAPPENED_BEFORE_WARM_UP.code.typescript;
  const findMistake = async (source: string) =>
    (await judgeProgram(loadProgram(HAPPENED_BEFORE_WARM_UP, source))).find((each) => each.isWrong);
  assert.notEqual(await findMistake(starter), undefined);
  assert.equal(await findMistake(solution), undefined);
});

Deno.test("a whole program may store its clocks in any form", async () => {
  const inPython = await loadPythonSolution(HAPPENED_BEFORE_WARM_UP);
  for (const program of [loadClock(CLOCK_AS_LIST), inPython]) {
    const verdicts = await judgeProgram(program);
    assert.equal(verdicts.filter(({ answer, isWrong }) => answer && !isWrong).length, 9 * 9);
  }
});

Deno.test("a merge that ignores the message is caught at the first message", async () => {
  const verdicts = await judgeProgram(
    loadClock(CLOCK_AS_LIST.replace("...one, ...other", "...one")),
  );
  const { one, other, answer } = verdicts.find(({ isWrong }) => isWrong)!;
  assert.deepEqual([one.name, other.name, answer], ["Ben 1", "Ana 1", "concurrent"]);
});
