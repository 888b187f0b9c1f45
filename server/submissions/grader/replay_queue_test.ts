import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import { type Asker, createReplayQueue } from "./replay_queue.ts";

/** A queue whose jobs run until the test ends them. */
function openQueue() {
  const runInQueue = createReplayQueue();
  const started: string[] = [];
  const running: (() => void)[] = [];
  return {
    started,
    ask: (asker: Asker) =>
      runInQueue(asker, () => {
        started.push(asker.id);
        return new Promise<void>((resolve) => running.push(resolve));
      }).then(() => 200, ({ status }) => status),
    async finishAll() {
      for (await setImmediate(); running.length > 0; await setImmediate()) running.shift()!();
    },
  };
}

Deno.test("one learner's requests take one process, and cannot fill the queue", async () => {
  const { ask, started, finishAll } = openQueue();
  const own = Array.from({ length: 60 }, () => ask({ id: "ada" }));
  const others = ["bob", "cem", "dan"].map((id) => ask({ id }));

  await finishAll();

  assert.deepEqual(started.slice(0, 5), ["ada", "bob", "cem", "dan", "ada"]);
  assert.deepEqual(await Promise.all(others), [200, 200, 200]);
  assert.deepEqual(await Promise.all(own), [...Array(5).fill(200), ...Array(55).fill(503)]);
});

Deno.test("an abandoned request is dropped, but a running one keeps its process", async () => {
  const { ask, started, finishAll } = openQueue();
  const page = new AbortController();
  const answers = ["ada", "ada", "bob", "cem"].map((id) => ask({ id, signal: page.signal }));
  answers.push(ask({ id: "dan" }));

  page.abort();
  await setImmediate();
  assert.deepEqual(started, ["ada", "bob"]);
  await finishAll();

  assert.deepEqual(started, ["ada", "bob", "dan"]);
  assert.deepEqual(await Promise.all(answers), [200, 400, 200, 400, 200]);
});

Deno.test("staff go first, even if the queue is full", async () => {
  const { ask, started, finishAll } = openQueue();
  const answers = Array.from({ length: 53 }, (_, index) => ask({ id: `learner ${index}` }));
  answers.push(ask({ id: "eve", isStaff: true }));

  await finishAll();

  assert.equal(started[2], "eve");
  assert.deepEqual((await Promise.all(answers)).slice(-3), [200, 503, 200]);
});
