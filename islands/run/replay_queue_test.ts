import assert from "node:assert/strict";
import type { ReplayRequest } from "@/engine/counterexamples/replay_request.ts";
import { ReplayQueue } from "./replay_queue.ts";
import type { ClientReplayOutcome } from "./run_client.ts";

const REQUEST = {} as ReplayRequest;

/** Returns a queue whose replays end when `end` is called, and the programs that it has started. */
function createQueue() {
  const started: string[] = [];
  let end = (_outcome: ClientReplayOutcome) => {};
  const queue = new ReplayQueue({
    play: (source) => {
      started.push(source);
      return new Promise((resolve) => end = resolve);
    },
    debug: () => Promise.resolve({ kind: "stopped" }),
    demo: () => Promise.resolve({ kind: "stopped" }),
    warm: () => {},
    stop: () => end({ kind: "stopped" }),
  });
  return { queue, started, end: () => end({ kind: "played", played: null, choices: null }) };
}

Deno.test("ReplayQueue runs one replay after another", async () => {
  const { queue, started, end } = createQueue();
  const one = queue.open().play("one", REQUEST);
  const other = queue.open().play("other", REQUEST);
  await Promise.resolve();
  assert.deepEqual(started, ["one"]);
  end();
  assert.equal((await one).kind, "played");
  end();
  assert.equal((await other).kind, "played");
});

Deno.test("ReplayQueue stops the replays of a closed viewer, and no others", async () => {
  const { queue, started, end } = createQueue();
  const viewer = queue.open();
  const stopped = [viewer.play("one", REQUEST), viewer.play("two", REQUEST)];
  await Promise.resolve();
  const other = queue.open().play("other", REQUEST);
  viewer.close();
  assert.deepEqual((await Promise.all(stopped)).map(({ kind }) => kind), ["stopped", "stopped"]);
  await Promise.resolve();
  viewer.close();
  end();
  assert.equal((await other).kind, "played");
  assert.deepEqual(started, ["one", "other"]);
});
