import { deepEqual } from "node:assert/strict";
import type { Scenario } from "../suite.ts";
import type { Monitor } from "../types.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { planLongHistory } from "./plan_long_history.ts";

/** Returns what happens to a node that replies to each command after this delay. */
function listEvents(delayMs: number, ending = "crash n1"): string[] {
  const scenario: Scenario = {
    nodes: ["n1"],
    stepsMax: 50,
    spawn: (context) => ({
      onCommand: ({ id }) => context.setTimer(id, delayMs),
      onTimer: (id) => context.reply(id, null),
    }),
  };
  const events: string[] = [];
  const monitor: Monitor = {
    observe(_, { kind }) {
      if (kind === "command" || kind === "reply" || kind === "crash") events.push(kind);
      return undefined;
    },
    finish: () => void events.push("end"),
  };
  const commands = ["command n1 1", "command n1 2"];
  const stats = { schedules: 0, events: 0, states: 0 };
  planLongHistory("history", scenario, { commands, waitMsMax: 500, ending })
    .run({ guest: trustedGuest(() => ({})), seed: 1, slug: "test", stats }, [() => monitor]);
  return events;
}

Deno.test("each command of a long history waits for the one before it", () => {
  deepEqual(listEvents(300), ["command", "reply", "command", "reply", "crash", "end"]);
});

Deno.test("a long history goes on to its faults if a command takes too long", () => {
  deepEqual(listEvents(600), ["command", "crash", "end"]);
});

Deno.test("a long history ends at a line that cannot happen, and is still judged", () => {
  deepEqual(listEvents(300, "timeout n1\ncrash n1"), [
    "command",
    "reply",
    "command",
    "reply",
    "end",
  ]);
});
