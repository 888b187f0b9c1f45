import assert from "node:assert/strict";
import { replayScenario } from "../schedulers/run_scenario.ts";
import type { Scenario } from "../suite.ts";
import type { Context, Observation } from "../types.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import { compareWith, type CorrectMonitor } from "./compare_reports.ts";
import { spawnWatched } from "./watch_run.ts";

/** A node that notes every word of a command. */
class Echo {
  constructor(readonly context: Context) {}

  onCommand({ body }: { readonly body: string }): void {
    for (const word of body.split(" ")) this.context.note("says", word);
  }
}

const scenario: Scenario = {
  nodes: ["n1", "n2"],
  stepsMax: 10,
  spawn: spawnWatched(
    (_, observation) => observation.kind === "note" ? observation.data : undefined,
    (context) => new Echo(context),
  ),
};

/** A correct monitor: nobody may say "bad". */
const isViolated = ({ kind, data }: Observation & { readonly data?: unknown }) =>
  kind === "note" && data === "bad";

const check = compareWith((): CorrectMonitor => ({
  observe: ({ step }, observation) =>
    isViolated(observation) ? { message: `"bad" at step ${step}.`, steps: [step] } : undefined,
  explain: () => "Nobody had said bad.",
}));

/** Sends words to n1 and n2 in turn. Returns the violation, if the monitor under test is wrong. */
function judge(observe: (word: string) => unknown, ...words: readonly string[]) {
  const guest = trustedGuest(() => ({
    Monitor: class {
      observe = observe;
    },
  }));
  const runContext = { guest, seed: 1, slug: "", stats: { schedules: 0, events: 0, states: 0 } };
  const schedule = words.map((body, index) => ({
    kind: "command" as const,
    node: `n${index % 2 + 1}`,
    command: { id: `c${index}`, client: "client", body: body as never },
    atMs: index,
  }));
  return replayScenario({
    runContext,
    scenario,
    seed: 1,
    schedule,
    monitor: check("", "", []).monitor(runContext, scenario),
  }).violation;
}

Deno.test("a monitor must report a violation in the step that causes it", () => {
  assert.equal(
    judge((word) => word === "bad" ? "Bad!" : undefined, "good", "bad", "good"),
    undefined,
  );
  assert.deepEqual(judge(() => undefined, "good", "bad", "good"), {
    message: 'Missed: "bad" at step 2. Your monitor did not report it.',
    steps: [2],
    label: "not reported",
  });
  assert.equal(judge((word) => word === "bad" && "Bad!", "good", "bad"), undefined);
  let hasSeen = false;
  const lateReport = (word: string) => {
    if (hasSeen) return "It was bad";
    hasSeen = word === "bad";
  };
  assert.deepEqual(judge(lateReport, "bad", "good")?.steps, [1]);
});

Deno.test("a report at another event of the right step is wrong", () => {
  const reportAt = (reported: string) => (word: string) => word === reported && "Bad!";

  assert.equal(judge(reportAt("bad"), "very bad indeed"), undefined);
  assert.match(judge(reportAt("very"), "very bad indeed")!.message, /^False alarm: /);
  assert.deepEqual(judge(reportAt("indeed"), "very bad indeed"), {
    message:
      'Missed: "bad" at step 1. Your monitor reported it only at a later event of that step.',
    steps: [1],
    label: "not reported",
  });
});

Deno.test("a monitor must not report anything else", () => {
  assert.deepEqual(judge((word) => word === "good" ? "Good!" : undefined, "fine", "good", "bad"), {
    message: 'False alarm: at step 2, your monitor reported "Good", but this event at n2 breaks ' +
      "no promise. Nobody had said bad.",
    steps: [2],
    label: "false alarm",
  });
});

Deno.test("each run has a monitor of its own, which sees the events of all nodes in order", () => {
  const seen: string[][] = [];
  const guest = trustedGuest(() => ({
    Monitor: class {
      readonly words: string[] = [];
      constructor() {
        seen.push(this.words);
      }
      observe(word: string): void {
        this.words.push(word);
      }
    },
  }));
  const runContext = { guest, seed: 1, slug: "", stats: { schedules: 0, events: 0, states: 0 } };
  const command = (node: string, body: string) => ({
    kind: "command" as const,
    node,
    command: { id: body, client: "client", body: body as never },
    atMs: 0,
  });
  const restart = [
    { kind: "crash" as const, node: "n1", atMs: 0 },
    { kind: "restart" as const, node: "n1", atMs: 0 },
  ];
  const schedule = [command("n1", "a"), command("n2", "b"), ...restart, command("n1", "c")];

  for (let run = 0; run < 2; run++) replayScenario({ runContext, scenario, seed: 1, schedule });

  assert.deepEqual(seen, [["a", "b", "c"], ["a", "b", "c"]]);
});
