import assert from "node:assert/strict";
import { mock } from "node:test";
import type { ReplayRunRequest, RunAnswer, RunRequest } from "./protocol.ts";
import { RunClient, type RunWorker, STOPPING_MS_MAX } from "./run_client.ts";

class FakeWorker implements RunWorker {
  onmessage: RunWorker["onmessage"] = null;
  onerror: RunWorker["onerror"] = null;
  readonly asked: (RunRequest | ReplayRunRequest)[] = [];
  isTerminated = false;

  postMessage(request: RunRequest | ReplayRunRequest): void {
    this.asked.push(request);
  }
  terminate(): void {
    this.isTerminated = true;
  }
  say(answer: RunAnswer): void {
    this.onmessage?.({ data: answer } as MessageEvent<RunAnswer>);
  }
}

function setUp() {
  const workers: FakeWorker[] = [];
  const client = new RunClient(() => {
    const worker = new FakeWorker();
    workers.push(worker);
    return worker;
  });
  return { client, workers };
}

const DONE = {
  kind: "done",
  verdict: "passed",
  checks: [],
  stats: { schedules: 0, events: 0, states: 0 },
} as const;

Deno.test("RunClient keeps one worker for many runs", async () => {
  const { client, workers } = setUp();

  client.warm();
  const first = client.run("one");
  workers[0].say({ ...DONE, id: 1 });
  await first;
  const second = client.run("two");
  workers[0].say({ ...DONE, id: 2 });

  assert.deepEqual(await second, DONE);
  assert.equal(workers.length, 1);
  assert.deepEqual(workers[0].asked.map(({ source }) => source), ["one", "two"]);
});

Deno.test("RunClient.run() ignores answers to another run", async () => {
  const { client, workers } = setUp();

  const run = client.run("one");
  workers[0].say({ kind: "not gradable", reason: "old", id: 7 });
  workers[0].say({ ...DONE, id: 1 });

  assert.deepEqual(await run, DONE);
});

Deno.test("RunClient.stop() ends the worker and starts another", async () => {
  const { client, workers } = setUp();

  const run = client.run("for (;;) {}");
  client.stop();

  assert.deepEqual(await run, { kind: "stopped" });
  assert.equal(workers[0].isTerminated, true);
  assert.equal(workers.length, 2);
  client.close();
  assert.equal(workers[1].isTerminated, true);
});

Deno.test("RunClient.run() stops the program that still runs", async () => {
  const { client, workers } = setUp();

  const first = client.run("one");
  const second = client.run("two");
  workers[0].say({ ...DONE, id: 1 });
  workers[1].say({ ...DONE, id: 2 });

  assert.deepEqual(await first, { kind: "stopped" });
  assert.deepEqual(await second, DONE);
});

for (const isStuck of [false, true]) {
  const name = isStuck ? "replaces the worker of a stuck run" : "keeps the worker of a paused run";
  Deno.test(`RunClient.run() ${name}`, async () => {
    using timers = mock.timers;
    timers.enable({ apis: ["setTimeout"] });
    const { client, workers } = setUp();
    const first = client.run("one");
    workers[0].say({ kind: "progress", id: 1, isPassing: true });

    const second = client.run("two", { onProgress: () => assert.fail("Progress of the old run") });
    workers[0].say({ kind: "progress", id: 1, isPassing: true });
    if (!isStuck) workers[0].say({ kind: "ready" });
    timers.tick(STOPPING_MS_MAX);
    workers.at(-1)!.say({ ...DONE, id: 2 });

    assert.deepEqual([await first, await second], [{ kind: "stopped" }, DONE]);
    assert.deepEqual(workers[0].asked.map(({ kind }) => kind), ["run", "stop", "run"]);
    assert.equal(workers[0].isTerminated, isStuck);
    assert.equal(workers.at(-1)!.asked.at(-1)!.source, "two");
  });
}

Deno.test("RunClient.run() reports a worker that cannot be loaded, and starts another one the next time", async () => {
  const { client, workers } = setUp();

  const run = client.run("one");
  workers[0].onerror?.({} as ErrorEvent);
  const secondRun = client.run("one");
  workers[1].say({ ...DONE, id: 2 });

  assert.equal((await run).kind, "our fault");
  assert.deepEqual(await secondRun, DONE);
});

Deno.test("RunClient.play() uses the same worker, and stops a run in progress", async () => {
  const { client, workers } = setUp();
  const claim = { check: "a", plan: "p", seed: 1, schedule: [] };

  const run = client.run("one");
  const play = client.play("two", { claim });
  workers[1].say({ kind: "played", id: 2, played: null, choices: [] });

  assert.deepEqual(await run, { kind: "stopped" });
  assert.deepEqual(await play, { kind: "played", played: null, choices: [] });
  assert.deepEqual(workers[1].asked, [{ kind: "play", id: 2, source: "two", replay: { claim } }]);
});

/** Runs a program whose worker needs `delayMs` to load, and as long again to answer. */
function runSlowly(delayMs: number): Promise<string> {
  const { client, workers } = setUp();
  const { setTimeout, clearTimeout } = globalThis;
  let timer: { readonly fire: () => void; readonly afterMs: number } | undefined;
  Object.assign(globalThis, {
    setTimeout: (fire: () => void, afterMs: number) => timer = { fire, afterMs },
    clearTimeout: () => timer = undefined,
  });
  try {
    const run = client.run("one");
    for (const answer of [{ kind: "ready" }, { ...DONE, id: 1 }] as const) {
      if (timer !== undefined && timer.afterMs <= delayMs) timer.fire();
      workers[0].say(answer);
    }
    return run.then(({ kind }) => kind);
  } finally {
    Object.assign(globalThis, { setTimeout, clearTimeout });
  }
}

Deno.test("RunClient.run() waits for a machine that is a hundred times slower", async () => {
  assert.equal(await runSlowly(40_000), "done");
  assert.equal(await runSlowly(200_000), "done");
});

Deno.test("RunClient.run() does not wait forever for a worker to load", async () => {
  assert.equal(await runSlowly(Infinity), "our fault");
});
