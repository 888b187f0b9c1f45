import assert from "node:assert/strict";
import { assertWarmUpWorks, loadProgram, playWithProgram } from "@/tests/support/warm_ups.ts";
import { createRaceSetup } from "./election.ts";
import { WARM_UP } from "./warm_up.ts";

/** Returns the task at the end of a race, followed by the captions. */
async function describeRace(source: string): Promise<string> {
  const { simulation, playTo } = playWithProgram(loadProgram(WARM_UP, source), createRaceSetup);
  await playTo(400);
  return [simulation.goal, ...simulation.captions].map(({ text }) => text).join("\n");
}

Deno.test("the warm-up on votes has a wrong starter and a right solution", () =>
  assertWarmUpWorks(WARM_UP));

Deno.test("the rule for votes decides whether a term has two leaders, one or none", async () => {
  assert.match(
    await describeRace(WARM_UP.code.typescript.starter),
    /^Two leaders in one term[^]*n2 and n3 each have a majority in term 1/,
  );

  const race = await describeRace(WARM_UP.code.typescript.solution);
  assert.match(race, /Can you get two leaders[^]*n[23] leads in term 1\.$/);
  assert.doesNotMatch(race, /each have/);

  assert.doesNotMatch(await describeRace("export const mayVote = () => false;"), /leads/);
});
