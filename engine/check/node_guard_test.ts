import assert from "node:assert/strict";
import {
  anything,
  assertBothPass,
  assertBothThrow,
  Starter,
} from "@/tests/support/check_in_both_modes.ts";
import { check, type Context, type Data } from "../mod.ts";

const createNode = (act: (node: Starter) => unknown) =>
  class extends Starter {
    override onMessage() {
      act(this);
    }
  };

Deno.test("constructors, handlers in fields and generators cannot leave work for later either", () => {
  class Eager extends Starter {
    timer = setTimeout(() => {});
  }
  class Arrow extends Starter {
    override onMessage = () => Promise.resolve(this.count++);
  }
  class Lazy extends Starter {
    override *onMessage() {
      yield this.count++;
    }
  }
  const random = { runs: 9 };

  assertBothThrow({ nodes: { a: Eager } }, /a called setTimeout/);
  assertBothThrow({ nodes: { a: Lazy } }, /a returned a generator from onMessage/);
  assert.throws(() => check({ nodes: { a: Arrow }, always: anything, random }), /a promise/);
});

Deno.test("messages, disks and fields may hold bytes, and each receiver gets a copy", () => {
  const createMessage = (): Data => ({
    list: [Uint8Array.of(1, 255)],
    map: new Map([["key", new Uint8Array()]]),
    set: new Set([Uint8Array.of(0, 7, 0).subarray(1, 2)]),
  });
  class Keeper {
    bytes = Uint8Array.of(0);
    constructor(readonly context: Context) {}
    onStart() {
      this.context.send("a", createMessage());
    }
    onMessage(_from: string, message: { list: Uint8Array[] }) {
      assert.deepEqual(message, createMessage());
      this.context.save("bytes", message.list[0]);
      message.list[0].fill(9);
      this.bytes[0] += (this.context.load("bytes") as Uint8Array)[0];
    }
  }
  const options = { nodes: { a: Keeper }, faults: { duplicates: 1 } };
  const isBelow = (limit: number) => ({ p: ({ a }: { a: Keeper }) => a.bytes[0] < limit });

  assertBothPass({ ...options, always: isBelow(3) });
  assertBothThrow(
    { ...options, always: isBelow(2) },
    /\{list:\[\[1,255\]\].*a: \{"bytes":\[2\]\}/s,
  );
});

Deno.test("a message that refers to itself is refused, even if it holds bytes", () => {
  const a = createNode(({ context }) => {
    const message: Data[] = [Uint8Array.of(1)];
    message.push(message, message);
    context.send("a", message);
  });
  assertBothThrow({ nodes: { a } }, /^At step 1, a threw TypeError: message/);
});

Deno.test("a message that is too large is reported with its run and the limit", () => {
  const a = createNode(({ context }) => context.send("a", Array(100_001).fill(0)));
  assertBothThrow({ nodes: { a } }, /^At step 1, a threw RangeError: message has more than 100000/);
});
