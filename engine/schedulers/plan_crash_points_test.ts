import { deepEqual, equal, ok } from "node:assert/strict";
import { allDoneWithin, type TaskLog } from "../monitors/all_done.ts";
import type { Scenario } from "../suite.ts";
import type { Context, Node } from "../types.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { planCrashPoints } from "./plan_crash_points.ts";

/** Sends "ask", and after the answer "do", until n2 says that it is done. */
function createCaller(context: Context): Node {
  const repeat = () => {
    if (context.load("next") === undefined || context.load("next") === "done") return;
    context.send("n2", context.load("next"));
    context.setTimer("repeat", 100);
  };
  const advance = (next: unknown) => {
    if (context.load("next") === next || context.load("next") === "done") return;
    context.save("next", next);
    repeat();
  };
  return {
    onStart: repeat,
    onTimer: repeat,
    onCommand: () => advance("ask"),
    onMessage: (_from, next) => advance(next),
  };
}

/** Returns the failing schedule for a program in which n2 has this handler for "do". */
function findFailure(carryOut: (context: Context) => void) {
  const scenario: Scenario = {
    nodes: ["n1", "n2"],
    stepsMax: 50,
    settleMs: 500,
    commands: () => [{
      atMs: 0,
      node: "n1",
      command: { id: "c", client: "client", body: null as never },
    }],
    spawn: (context) =>
      context.id === "n1" ? createCaller(context) : {
        onMessage(_from, word) {
          if (word === "do") carryOut(context);
          context.send("n1", context.load("isDone") ? "done" : "do");
        },
      },
  };
  const createMonitor = () => {
    let isOpen = false;
    const log: TaskLog = {
      observe({ step }, { kind }) {
        if (kind === "command") isOpen = true;
        if (kind === "reply" || (kind === "crash" && step === 1)) isOpen = false;
      },
      findOpenTask: () => isOpen ? { words: "n2 never replied", step: 1 } : undefined,
    };
    return allDoneWithin(log, 500);
  };
  const stats = { schedules: 0, events: 0, states: 0 };
  const runContext = { guest: trustedGuest(() => ({})), seed: 1, slug: "test", stats };
  return planCrashPoints("crashes", scenario).run(runContext, [createMonitor]).found[0]?.schedule;
}

Deno.test("a program that survives a crash at every point passes", () => {
  const schedule = findFailure((context) => {
    context.reply("c", null);
    context.save("isDone", true);
  });

  equal(schedule, undefined);
});

Deno.test("a mistake that needs a crash between two calls and a late copy is found", () => {
  const schedule = findFailure((context) => {
    context.save("isDone", true);
    context.reply("c", null);
  });

  ok(schedule!.some(({ kind }) => kind === "duplicate"));
  deepEqual(schedule!.flatMap((action) => "torn" in action ? action.torn ?? [] : []), [1]);
});
