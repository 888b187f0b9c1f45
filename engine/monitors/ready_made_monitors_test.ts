/** Uses each ready-made monitor as an author would: in a suite, with only the required options. */
import assert from "node:assert/strict";
import { type CounterInput, counterModel } from "../linearizability/model.ts";
import { checkCounterexample } from "@/tools/check/grade_programs.ts";
import {
  allDoneWithin,
  applyInOrder,
  causalDelivery,
  type CellInput,
  combineMonitors,
  type Command,
  type Context,
  convergence,
  type Data,
  durability,
  eventually,
  exactlyOnce,
  linearizable,
  type Moment,
  type Monitor,
  monotonicReads,
  type Node,
  type Observation,
  type OpenTask,
  type Plan,
  planSearch,
  registerModel,
  runSuite,
  type Scenario,
  scriptedPlan,
  trustedGuest,
  UndecidedError,
} from "../mod.ts";

/** A register that breaks every property: it saves nothing, and never retries or deduplicates. */
class CarelessRegister {
  value = 0;
  constructor(readonly context: Context<number>) {}
  onStart() {
    this.onTimer();
  }
  onTimer() {
    this.context.note("value", this.value);
    this.context.setTimer("show", 10);
  }
  onCommand({ id, body }: Command) {
    const request = body as CellInput;
    if (request.kind === "write") {
      this.value = request.value as number;
      for (const peer of this.context.peers) this.context.send(peer, this.value);
    }
    if (request.kind !== "cas") this.context.reply(id, this.value);
  }
  onMessage(_from: string, value: number) {
    this.context.apply(value, this.value = value);
  }
}

const SCENARIO: Scenario = {
  nodes: ["n1", "n2"],
  stepsMax: 1_000,
  spawn: (context) => new CarelessRegister(context as Context<number>),
};

const BODIES = [{ kind: "write", value: 1 }, { kind: "write", value: 2 }, { kind: "read" }];
const [WRITE_1, WRITE_2, READ] = BODIES.map((body) => JSON.stringify(body));
const LOST_WRITE = `command n1 ${WRITE_1}\ndrop n1>n2\ncommand n2 ${READ}\nsettle 1000ms`;
const REORDERED = `command n1 ${WRITE_1}\ncommand n1 ${WRITE_2}\ndeliver n1>n2#2`;

const SEARCH = planSearch("every order", SCENARIO, {
  bounds: { timeouts: 0, duplicates: 1 },
  boundsInWords: "one duplicate",
  statesMax: 1_000,
  commands: BODIES.map((body, index) => ({
    atMs: 0,
    node: index < 2 ? "n1" : "n2",
    command: { id: `c${index}`, client: "client", body: body as never },
  })),
});

/** A log whose words name no node. */
class OpenCommands {
  readonly steps = new Map<string, number>();
  observe({ step }: Moment, seen: Observation) {
    if (seen.kind === "command") this.steps.set(seen.command.id, step);
    if (seen.kind === "reply") this.steps.delete(seen.id);
  }
  findOpenTask(): OpenTask | undefined {
    for (const [id, step] of this.steps) return { words: `${id} got no answer`, step };
  }
}

const readApplied = (seen: Observation) => seen.kind === "apply" ? `v${seen.command}` : undefined;
const readReply = (seen: Observation) => seen.kind === "reply" ? `v${seen.result}` : undefined;

const REGISTER = {
  model: registerModel(0),
  readCommand: ({ body }: Command): CellInput => body,
  readAnswer: (output: Data) => ({ kind: "done" as const, output }),
};

const PROGRESS = {
  what: "a write was applied",
  withinMs: 500,
  withinWords: "50 ticks",
  isGood: ({ kind }: Observation) => kind === "apply",
};

/** Each monitor, with a script in which `CarelessRegister` breaks its property. */
const MONITORS: Record<string, readonly [() => Monitor, string]> = {
  allDoneWithin: [
    () => allDoneWithin(new OpenCommands(), 500),
    'command n1 {"kind":"cas"}\nsettle 1000ms',
  ],
  applyInOrder: [() => applyInOrder(), REORDERED],
  causalDelivery: [() =>
    causalDelivery({
      read(seen) {
        if (seen.kind === "send") return { kind: "broadcast", id: `v${seen.message}` };
        if (seen.kind === "apply") return { kind: "deliver", id: `v${seen.command}` };
      },
    }), REORDERED],
  convergence: [
    () => convergence({ read: (seen) => seen.kind === "note" ? seen.data : undefined }),
    LOST_WRITE,
  ],
  durability: [() => durability({ readPromise: readReply, readEffect: readApplied }), LOST_WRITE],
  eventually: [() => eventually(PROGRESS), LOST_WRITE],
  exactlyOnce: [
    () => exactlyOnce({ read: readApplied }),
    `command n1 ${WRITE_1}\nduplicate n1>n2\ndeliver all`,
  ],
  linearizable: [() => linearizable(REGISTER), LOST_WRITE],
  monotonicReads: [() =>
    monotonicReads({
      read: (seen) =>
        seen.kind === "reply"
          ? { session: "client", key: "x", version: seen.result as number }
          : undefined,
    }), LOST_WRITE],
};

function runCheck(monitor: () => Monitor, plan: Plan | string) {
  const plans = [typeof plan === "string" ? scriptedPlan("a script", SCENARIO, plan) : plan];
  const checks = [{ name: "property", promise: "It holds.", monitor, plans }];
  const guest = trustedGuest(() => ({}));
  return runSuite({ slug: "toy", exports: {}, checks }, guest, { seed: 1 }).checks[1];
}

for (const [name, [monitor, script]] of Object.entries(MONITORS)) {
  Deno.test(`${name}() explains a failure as \`truthlab check\` demands, also in a search`, () => {
    for (const plan of monitor().describeProgress?.() ? [script] : [script, SEARCH]) {
      const result = runCheck(monitor, plan);

      assert.equal(result.verdict, "failed");
      assert.doesNotMatch(result.message, /cannot read/);
      assert.deepEqual(checkCounterexample(name, result), []);
    }
  });
}

/** A run in which `CarelessRegister` is lucky, and keeps every property. */
const LUCKY = `command n1 ${WRITE_1}\ndeliver all\ncommand n2 ${READ}\nsettle 100ms
  command n1 ${WRITE_2}\nsettle 1000ms\ncommand n2 ${READ}`;

const readNothing = (): undefined => undefined;

/** Each monitor, with a callback that never matches, as after a typo. */
const BLIND_MONITORS: Record<string, () => Monitor> = {
  allDoneWithin: () => allDoneWithin({ observe: readNothing, findOpenTask: readNothing }, 500),
  causalDelivery: () => causalDelivery({ read: readNothing }),
  convergence: () => convergence({ read: readNothing }),
  durability: () => durability({ readPromise: readNothing, readEffect: readApplied }),
  eventually: () => eventually({ ...PROGRESS, isAsked: () => false }),
  exactlyOnce: () => exactlyOnce({ read: readNothing }),
  linearizable: () => linearizable({ ...REGISTER, readCommand: readNothing }),
  monotonicReads: () => monotonicReads({ read: readNothing }),
};

for (const [name, [monitor]] of Object.entries(MONITORS)) {
  Deno.test(`${name}() passes a check only after it has seen its situation`, () => {
    // `applyInOrder` has no callback, so it gets a run without entries.
    const blind = name === "applyInOrder"
      ? runCheck(monitor, `command n1 ${READ}`)
      : runCheck(BLIND_MONITORS[name], LUCKY);

    assert.equal(monitor().hasJudged!(), false);
    assert.deepEqual([blind.verdict, blind.isUnreached], ["not run", true]);
    assert.equal(runCheck(monitor, LUCKY).verdict, "passed");
  });
}

Deno.test("answers that could not have been wrong do not pass a check", () => {
  const onlyWrites = runCheck(MONITORS.linearizable[0], `command n1 ${WRITE_1}`);
  const oneRead = runCheck(MONITORS.monotonicReads[0], `command n1 ${READ}`);

  assert.deepEqual([onlyWrites.verdict, oneRead.verdict], ["not run", "not run"]);
});

Deno.test("eventually() waits for its event again after each later command", () => {
  const monitor = () => eventually({ ...PROGRESS, isAsked: ({ kind }) => kind === "command" });
  const playAfterWrite = (body: string) =>
    runCheck(monitor, `command n1 ${WRITE_1}\nsettle\ncommand n1 ${body}`).verdict;

  assert.deepEqual([playAfterWrite(WRITE_2), playAfterWrite(READ)], ["passed", "failed"]);
});

Deno.test("a monitor that gives up does not hide the violation of one that it is combined with", () => {
  const givesUp = () => ({
    observe: readNothing,
    finish() {
      throw new UndecidedError("It gave up.");
    },
  });
  const judge = (script: string) =>
    runCheck(combineMonitors(givesUp, MONITORS.linearizable[0]), script).verdict;

  assert.deepEqual([judge(LOST_WRITE), judge(LUCKY)], ["failed", "ran out"]);
});

Deno.test("linearizable() passes a search in which one node has all operations", () => {
  const monitor = () =>
    linearizable({
      ...REGISTER,
      model: { ...REGISTER.model, allows: (_, input, output) => output === input.value },
      readCommand: (command) => command.id === "c2" ? undefined : REGISTER.readCommand(command),
    });

  assert.match(runCheck(monitor, SEARCH).coverage, /all \d+ states/);
  assert.equal(runCheck(monitor, SEARCH).verdict, "passed");
});

Deno.test("a command that the model does not know stops the suite, and fails no program", () => {
  assert.throws(
    () => runCheck(() => linearizable(REGISTER), 'command n1 {"op":"write","value":1}'),
    /does not know the operation \{op:"write",value:1\}: expected \{kind: "read"\}.* readCommand/,
  );
});

Deno.test("a callback's result of the wrong shape fails the check, as it may be the program's", () => {
  const onReply = (value: Data) => (seen: Observation) =>
    (seen.kind === "reply" ? value : undefined) as never;
  const monitors = [
    () => linearizable({ ...REGISTER, readAnswer: (result) => result as never }),
    () => linearizable({ ...REGISTER, readAnswer: (output) => ({ output }) as never }),
    () => causalDelivery({ read: onReply({ type: "broadcast", id: "m1" }) }),
    () => causalDelivery({ read: onReply({ kind: "deliver" }) }),
    () => exactlyOnce({ read: onReply({ id: "c1" }) }),
    () => monotonicReads({ read: onReply({ session: "a", key: "x", value: 1 }) }),
    () => monotonicReads({ read: onReply({ session: "a", key: "x", version: NaN }) }),
  ];

  for (const monitor of monitors) {
    const result = runCheck(monitor, LOST_WRITE);

    assert.match(result.message, /^The check cannot read what happened at n1 at step 1: its read/);
    assert.deepEqual(checkCounterexample("toy", result), []);
  }
});

Deno.test("a monitor refuses options with which it could never fail", () => {
  const isGood = (async () => await false) as never;
  const refusals: [() => Monitor, RegExp][] = [
    [() => allDoneWithin(new OpenCommands(), {} as never), /withinMs is \{\}, not a number/],
    [() => allDoneWithin(OpenCommands as never, 500), /observe is undefined, not a/],
    [() => eventually({ ...PROGRESS, withinMs: NaN }), /withinMs is NaN/],
    [() => eventually({ ...PROGRESS, isGood }), /isGood is async/],
    [() => convergence(readApplied as never), /convergence: read is undefined/],
    [() => linearizable({ ...REGISTER, model: registerModel as never }), /model is not a model/],
  ];

  for (const [create, message] of refusals) assert.throws(create, message);
});

Deno.test("a history that linearizable() cannot decide runs out, and does not pass", () => {
  const additions = Array.from({ length: 25 }, (_, index) => ({ kind: "add", by: 2 ** index }));
  const script = [...additions, { kind: "read" }]
    .map((body) => `command n1 ${JSON.stringify(body)}`).join("\n");
  const spawn = (context: Context): Node => ({
    onCommand: ({ id, body }: Command<CounterInput>) => {
      if (body.kind === "read") context.reply(id, -1);
    },
  });
  const monitor = () =>
    linearizable({
      model: counterModel(),
      readCommand: ({ body }) => body as CounterInput,
      readAnswer: (output) => ({ kind: "done", output }),
    });
  const plans = [scriptedPlan("open additions", { nodes: ["n1"], spawn, stepsMax: 30 }, script)];
  const checks = [{ name: "one-counter", promise: "", monitor, plans }];

  const result = runSuite({ slug: "test", exports: {}, checks }, trustedGuest(() => ({})), {
    seed: 1,
  });

  assert.equal(result.verdict, "ran out");
  assert.match(result.checks[1].message, /gave up on a run with 26 operations/);
});
