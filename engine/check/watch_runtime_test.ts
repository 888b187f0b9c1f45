/** Uses node:test, so that tests/package/engine_test.ts can also run this file on Node. */
import assert from "node:assert/strict";
import nodeCrypto from "node:crypto";
import fs, { stat } from "node:fs";
import process from "node:process";
import { test } from "node:test";
import * as timers from "node:timers";
import { setImmediate as nextTurn } from "node:timers/promises";
import { deflate, deflateSync } from "node:zlib";
import {
  anything,
  assertBothPass,
  assertBothThrow,
  Starter,
} from "@/tests/support/check_in_both_modes.ts";
import { check } from "../mod.ts";

const createNode = (act: (node: Starter) => unknown) =>
  class extends Starter {
    override onMessage() {
      try {
        act(this);
      } catch {
        // This must not hide a refusal.
      }
    }
  };

/** Matches a refusal that names the node, a line of this file, and a remedy. */
const refusal = (what: string) =>
  new RegExp(
    `^Cannot check these nodes: a ${what}.* at \\S*watch_runtime_test\\.[jt]s:\\d+:\\d+\\. .`,
  );

const random = { runs: 3 };
const savedSetInterval = setInterval;
const ignore = () => {};

test("a timer, task, promise or I/O that a handler starts is refused, with its line", () => {
  const sendLater = async ({ context }: Starter) => {
    await null;
    context.send("a", "late");
  };
  // deno-lint-ignore require-await
  const fail = async () => {
    throw new Error("twice");
  };
  const escapes: [string, (node: Starter) => unknown][] = [
    ["called setTimeout", () => setTimeout(ignore)],
    ["called setImmediate", () => setImmediate(ignore)],
    ["called queueMicrotask", () => queueMicrotask(ignore)],
    ["called process.nextTick", () => process.nextTick(ignore)],
    ["called AbortSignal.timeout", () => AbortSignal.timeout(1)],
    ["called fetch", () => fetch("data:,")],
    ["called fs.existsSync", () => fs.existsSync(".")],
    ["started a timer", () => savedSetInterval(ignore, 1)],
    ["started a timer", () => timers.setTimeout(ignore, 1)],
    ["started a timer", () => nextTurn()],
    [".*I/O", () => stat(".", ignore)],
    [".*I/O", () => nodeCrypto.pbkdf2("a", "b", 1, 1, "sha1", ignore)],
    ["called crypto.subtle.digest", () => crypto.subtle.digest("SHA-256", new Uint8Array())],
    ["(started|called)", () => deflate("a", ignore)],
    ["used await", () => Promise.resolve().then(ignore)],
    ["used await", sendLater],
    ["rejected a promise with Error: twice", fail],
  ];

  for (const [what, act] of escapes) {
    assertBothThrow({ nodes: { a: createNode(act) } }, refusal(what));
  }
});

const SIMULATED: Record<string, () => unknown> = {
  "Date.now": () => Date.now(),
  "new Date": () => new Date().getTime(),
  "Date": () => Date(),
  "performance.now": () => performance.now(),
  "Math.random": () => Math.random(),
  "crypto.getRandomValues": () => crypto.getRandomValues(new Uint32Array(1))[0],
  "crypto.randomUUID": () => crypto.randomUUID(),
};

test("a search refuses the clock and random numbers, and random runs simulate them", () => {
  for (const [name, read] of Object.entries(SIMULATED)) {
    class Reader extends Starter {
      value: unknown;
      override onStart() {
        this.context.setTimer("read", 5_000);
      }
      onTimer() {
        const [last, value] = [this.value, this.value = read()];
        if (last === undefined) this.onStart();
        else this.count = value === last ? -1 : 1;
      }
    }
    const options = { nodes: { a: Reader }, always: anything };

    assert.throws(() => check(options), { message: refusal(`called ${name}\\(`) });
    // This also fails if the values differ between two runs with the same seed.
    check({ ...options, eventually: { changes: ({ a }) => a.count === 1 }, random });
  }
});

test("random runs refuse the clocks and random numbers that they do not simulate", () => {
  const reads = {
    "process.hrtime": () => process.hrtime(),
    "process.hrtime.bigint": () => process.hrtime.bigint(),
    "Temporal.Now.instant": () => Temporal.Now.instant(),
    "node:crypto's randomInt": () => nodeCrypto.randomInt(9),
  };
  for (const [name, read] of Object.entries(reads)) {
    assertBothThrow({ nodes: { a: createNode(read) } }, refusal(`called ${name}\\(`));
  }
});

test("a handler may print, compute, and create a promise that nothing waits for", () => {
  const a = createNode((node) => {
    console.error("");
    deflateSync(nodeCrypto.pbkdf2Sync("a", "b", 1, 1, "sha1"));
    new Promise(ignore);
    Promise.resolve("<rejected> ");
    if (new Date(0).constructor === Date) node.count++;
  });
  const options = { nodes: { a }, sometimes: { ran: ({ a }: { a: Starter }) => a.count === 1 } };

  check({ ...options, random });
  check(options);
});

test("properties get the real clock, and the globals are restored after a pass or an error", () => {
  const listGlobals = () => [Date, Date.now, Math.random, performance.now, setTimeout, console.log];
  const [originals, startMs] = [listGlobals(), Date.now()];
  const isReal = () => Date.now() >= startMs && Date.now() < startMs + 3_600_000;

  assertBothPass({ nodes: { a: Starter }, always: { isReal } });
  assertBothThrow({ nodes: { a: createNode(() => setTimeout(ignore)) } }, /setTimeout/);

  assert.deepEqual(listGlobals(), originals);
  assert.equal(Date.prototype.constructor, Date);
});
