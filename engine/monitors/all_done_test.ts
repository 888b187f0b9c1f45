import { deepEqual, equal, match } from "node:assert/strict";
import { withCalmPeriods } from "@/tests/support/with_calm_periods.ts";
import type { Moment, Observation, Violation } from "../types.ts";
import { allDoneWithin, type TaskLog } from "./all_done.ts";

/** Commands must be answered. */
class CommandLog implements TaskLog {
  readonly open = new Map<string, number>();

  observe({ step }: Moment, observation: Observation): void {
    if (observation.kind === "command") this.open.set(observation.command.id, step);
    if (observation.kind === "reply") this.open.delete(observation.id);
  }

  findOpenTask() {
    const first = this.open.entries().next().value;
    const awaited = { what: "answer", name: "reply" };
    return first &&
      { words: `n1 never answered ${first[0]} (step ${first[1]})`, step: first[1], awaited };
  }
}

const command = (id: string): Observation => ({
  kind: "command",
  command: { id, client: "client", body: null as never },
});
const reply = (id: string): Observation => ({ kind: "reply", id, result: "ok" });
const settle: Observation = { kind: "settle", forMs: 500 };

function watch(...observations: readonly Observation[]): Violation | undefined {
  const monitor = withCalmPeriods(allDoneWithin(new CommandLog(), 500));
  let timeMs = 100;
  for (const [index, observation] of observations.entries()) {
    const violation = monitor.observe({ node: "n1", step: index + 1, timeMs }, observation);
    if (violation !== undefined) return violation;
    if (observation.kind === "settle") timeMs += observation.forMs;
  }
  return monitor.finish();
}

Deno.test("allDoneWithin() reports the first task that is not done at the end of a fair run", () => {
  deepEqual(watch(command("c1"), command("c2"), reply("c1"), settle), {
    message:
      "n1 never answered c2 (step 2), although there were no faults for 500 ms after step 4.",
    steps: [2, 4],
    idleNodes: [],
    awaited: { what: "answer", name: "reply", nodes: [], sinceStep: 2 },
  });
});

Deno.test("allDoneWithin() counts from the command, or from the end of the faults after it", () => {
  const crash: Observation = { kind: "crash", losesUnsynced: false };

  match(watch(settle, command("c1"), settle)!.message, /no faults for 500 ms after step 3\.$/);
  match(watch(settle, command("c1"), crash, settle)!.message, /for 500 ms after step 4\.$/);
});

Deno.test("allDoneWithin() accepts answers at the deadline, and runs that end with faults", () => {
  equal(watch(command("c1"), settle, reply("c1")), undefined);
  equal(watch(command("c1")), undefined);
  equal(watch(settle, command("c1"), { kind: "crash", losesUnsynced: false }), undefined);
});

const ASKED: Observation = {
  kind: "command",
  command: { id: "c", client: "", body: 0 as never },
};
const ANSWERED: Observation = { kind: "reply", id: "c", result: null };
const calm = (forMs: number): Observation => ({ kind: "settle", forMs });

/** Returns whether a run breaks a deadline of 100 ms. Each observation has its time. */
function isLate(...run: (readonly [number, Observation])[]): boolean {
  const monitor = withCalmPeriods(allDoneWithin(new CommandLog(), 100));
  return run.some(([timeMs, seen], index) =>
    monitor.observe({ node: "n1", step: index + 1, timeMs }, seen)
  ) ||
    monitor.finish() !== undefined;
}

Deno.test("an answer after the deadline is late, however long the run is", () => {
  equal(isLate([0, ASKED], [0, calm(500)], [100, ANSWERED]), false);
  equal(isLate([0, ASKED], [0, calm(500)], [101, ANSWERED]), true);
  equal(isLate([0, ASKED], [0, calm(100)]), true);
});

Deno.test("a command after the faults gets the full time, and does not extend it for others", () => {
  equal(isLate([0, calm(100)], [100, ASKED]), false);
  equal(isLate([0, calm(100)], [100, ASKED], [100, calm(99)]), false);
  equal(isLate([0, calm(100)], [100, ASKED], [100, calm(100)]), true);
  equal(isLate([0, ASKED], [0, calm(100)], [100, ASKED], [100, ANSWERED]), true);
});

Deno.test("the backlog at the end of the faults decides how much extra time a program gets", () => {
  const watchUntil = (answerMs: number) => {
    const log = Object.assign(new CommandLog(), { countExtraMs: (): number => 50 * log.open.size });
    const monitor = withCalmPeriods(allDoneWithin(log, 100));
    monitor.observe({ node: "n1", step: 1, timeMs: 0 }, ASKED);
    monitor.observe({ node: "", step: 2, timeMs: 0 }, calm(500));
    return monitor.observe({ node: "n1", step: 3, timeMs: answerMs }, ANSWERED);
  };

  equal(watchUntil(150), undefined);
  match(watchUntil(151)!.message, /no faults for 150 ms after step 2\.$/);
});

Deno.test("time after the fair part does not count", () => {
  equal(isLate([0, ASKED], [0, calm(50)], [900, { kind: "fire", timer: "retry" }]), false);
});

/** Returns the violation of a deadline of 100 ms that holds under load, with 50 ms for a third task. */
function watchUnderLoad(...run: (readonly [number, Observation])[]): string | undefined {
  const log = Object.assign(new CommandLog(), {
    countExtraMs: (): number => log.open.size > 2 ? 50 : 0,
  });
  const monitor = withCalmPeriods(allDoneWithin(log, 100));
  const violations = run.map(([timeMs, seen], index) =>
    monitor.observe({ node: "n1", step: index + 1, timeMs }, seen)
  );
  return (violations.find(Boolean) ?? monitor.finish())?.message;
}

const LOADED = [[0, command("c1")], [0, calm(60)], [60, command("c2")], [60, calm(500)]] as const;

Deno.test("each task keeps its own deadline while commands arrive", () => {
  equal(watchUnderLoad(...LOADED, [100, reply("c1")], [160, reply("c2")]), undefined);
  match(watchUnderLoad(...LOADED, [101, reply("c1")])!, /c1 .* 100 ms after step 2\.$/);
  match(watchUnderLoad(...LOADED, [100, reply("c1")])!, /c2 .* 100 ms after step 4\.$/);
  equal(isLate(...LOADED, [160, reply("c1")], [160, reply("c2")]), true);
});

Deno.test("a backlog that grows under load gives older tasks extra time, too", () => {
  const run = LOADED.toSpliced(3, 0, [60, command("c3")] as never);

  match(watchUnderLoad(...run)!, /c1 .* 150 ms after step 2\.$/);
});

Deno.test("a deadline starts again after time that is not fair, which shrinking may leave", () => {
  const run = [[0, command("c1")], [0, calm(30)], [60, command("c2")], [60, calm(500)]] as const;

  equal(watchUnderLoad(...run, [160, reply("c1")], [160, reply("c2")]), undefined);
});
