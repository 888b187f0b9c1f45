import { equal, ok } from "node:assert/strict";
import type { Scenario } from "../suite.ts";
import type { Context, Monitor, Node } from "../types.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { planBatchEdges } from "./plan_batch_edges.ts";

/** Runs the plan on a node that must answer each command with a larger number. */
function sweep(
  spawn: Scenario["spawn"],
  line = "command n1 null",
): { isCaught: boolean; runCount: number } {
  const createMonitor = (): Monitor => {
    let largest = 0;
    return {
      observe({ step }, observation) {
        if (observation.kind !== "reply") return undefined;
        if (Number(observation.result) <= largest) return { message: "repeated", steps: [step] };
        largest = Number(observation.result);
      },
    };
  };
  const stats = { schedules: 0, events: 0, states: 0 };
  const { found } = planBatchEdges(
    "edges",
    { nodes: ["n1"], stepsMax: 50, spawn },
    {
      commands: Array.from({ length: 300 }, () => line),
      waitMsMax: 100,
      ending: "command n1 null",
    },
  ).run({ guest: trustedGuest(() => ({})), seed: 1, slug: "test", stats }, [createMonitor]);
  return { isCaught: found[0] !== undefined, runCount: stats.schedules };
}

/** Creates a counter that reserves blocks. `isLate` says for which blocks it answers before it saves. */
function reserveBlocks(size: number, isLate: (block: number) => boolean) {
  return (context: Context): Node => {
    let count = Number(context.load("reserved") ?? 0);
    return {
      onCommand({ id }) {
        const block = count++ / size;
        const reserve = () => Number.isInteger(block) && context.save("reserved", count - 1 + size);
        if (!isLate(block)) reserve();
        context.reply(id, count);
        if (isLate(block)) reserve();
      },
    };
  };
}

Deno.test("a program that does the same for every command costs one run", () => {
  const { isCaught, runCount } = sweep(reserveBlocks(1, () => false));

  ok(!isCaught);
  equal(runCount, 1);
});

for (const size of [2, 10, 256]) {
  Deno.test(`blocks of ${size} pass, unless they are saved too late`, () => {
    ok(!sweep(reserveBlocks(size, () => false)).isCaught);
    ok(sweep(reserveBlocks(size, (block) => block > 0)).isCaught);
  });
}

Deno.test("a mistake at a later edge is found", () => {
  ok(sweep(reserveBlocks(16, (block) => block === 3)).isCaught);
});

Deno.test("an edge is found if only a part of a saved value shows it", () => {
  const { isCaught } = sweep((context) => {
    let count = (context.load("state") as { limit: number } | undefined)?.limit ?? 0;
    let limit = count + 20;
    return {
      onCommand({ id }) {
        if (count++ > limit) limit += 20;
        context.save("state", { id, limit });
        context.reply(id, count);
      },
    };
  });

  ok(isCaught);
});

Deno.test("the history ends with the scenario's time to settle", () => {
  const seen: string[] = [];
  const spawn = (context: Context): Node => ({
    onCommand: () => context.setTimer("later", 50),
    onTimer: () => void seen.push("timer"),
  });
  const monitor: Monitor = { observe: () => undefined, finish: () => void seen.push("finish") };
  const stats = { schedules: 0, events: 0, states: 0 };

  planBatchEdges(
    "edges",
    { nodes: ["n1"], stepsMax: 50, spawn, settleMs: 50 },
    { commands: ["command n1 null"], waitMsMax: 0, ending: "" },
  ).run({ guest: trustedGuest(() => ({})), seed: 1, slug: "test", stats }, [() => monitor]);

  equal(seen.join(), "timer,finish");
});

Deno.test("planBatchEdges() ends a run at a line that cannot happen", () => {
  const { isCaught, runCount } = sweep(() => ({}), "timeout n1");

  ok(!isCaught);
  equal(runCount, 1);
});
