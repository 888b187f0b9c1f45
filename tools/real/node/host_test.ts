import assert from "node:assert/strict";
import { setImmediate as endOfTurn } from "node:timers/promises";
import type { Data } from "@/engine/types.ts";
import { Host } from "./host.ts";

/** Runs two events in one turn. Each saves, sends and replies. Returns what the host did. */
async function playTurn(flush: () => void): Promise<string[]> {
  const steps: string[] = [];
  const host = new Host({
    id: "n1",
    disk: {
      read() {},
      write: (key) => steps.push(`write ${key}`),
      flush() {
        flush();
        steps.push("fsync");
      },
    },
    endpoint: { send: (to, packets) => steps.push(`${packets.length} to ${to}`) },
    onError: (error) => steps.push(String(error)),
  });
  const context = host.createContext("raft", () => {});
  for (const key of ["a", "b"]) {
    host.handle(() => {
      context.save(key, 1);
      context.send("n2", key);
      context.reply(key, 1);
    });
  }
  await endOfTurn();
  return steps;
}

Deno.test("a turn has one fsync, and nothing leaves the node before it", async () => {
  const steps = await playTurn(() => {});

  assert.deepEqual(steps, ["write a", "write b", "fsync", "2 to n2", "2 to client"]);
});

Deno.test("nothing leaves the node if the fsync fails", async () => {
  const steps = await playTurn(() => {
    throw new Error("no space left");
  });

  assert.deepEqual(steps, ["write a", "write b", "Error: no space left"]);
});

/** Returns a host whose disk is a Map, and whose network loses everything. */
function createHost(file = new Map<string, Data>(), flush = () => {}): Host {
  return new Host({
    id: "n1",
    disk: { read: (key) => file.get(key), write: (key, value) => file.set(key, value), flush },
    endpoint: { send() {} },
    onError: (error) => assert.fail(String(error)),
  });
}

Deno.test("a write reaches the disk only with a sync or a save through the same storage", () => {
  const file = new Map<string, Data>();
  const host = createHost(file);
  const context = host.createContext("raft", () => {});

  context.write("a", 1);
  context.sync();
  context.write("b", 2);
  context.save("c", 3);
  context.write("a", 4);
  host.createStorage().save("d", 5);

  assert.equal(context.load("a"), 4);
  assert.deepEqual(Object.fromEntries(file), { a: 1, b: 2, c: 3, d: 5 });
});

Deno.test("a timer starts after its turn's fsync, unless it was cleared", async () => {
  const steps: string[] = [];
  const { setTimeout } = globalThis;
  const host = createHost(undefined, () => void steps.push("fsync"));
  const context = host.createContext("raft", () => {});
  globalThis.setTimeout =
    ((_: unknown, delayMs: number) => void steps.push(`${delayMs} ms`)) as never;

  try {
    host.handle(() => {
      context.setTimer("election", 150);
      context.setTimer("heartbeat", 50);
      context.clearTimer("heartbeat");
    });
    await endOfTurn();
  } finally {
    globalThis.setTimeout = setTimeout;
  }

  assert.deepEqual(steps, ["fsync", "150 ms"]);
});
