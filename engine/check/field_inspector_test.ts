import assert from "node:assert/strict";
import { anything, Starter } from "@/tests/support/check_in_both_modes.ts";
import { check } from "../mod.ts";

const createClass = () => class Twin {};
class Stack extends Array {}
class Secret {
  #count = 0;
  get count() {
    return this.#count;
  }
  increment() {
    this.#count++;
  }
}

const PROBLEMS: Record<string, () => unknown> = {
  "a.part.last is an extra field of the Array": () => Object.assign([], { last: 1 }),
  "a.part.last is an extra field of the Map": () => Object.assign(new Map(), { last: 1 }),
  "a.part.last is not enumerable": () => Object.defineProperty({}, "last", { value: 1 }),
  "a.part.last is a getter or setter outside of a class": () => ({
    get last() {
      return 1;
    },
  }),
  "a.part has a field that is named by a symbol": () => ({ [Symbol.iterator]: 1 }),
  "a.part is an instance of Stack, a subclass of Array": () => new Stack(),
  "a.part[1].at is an instance of Date": () => [0, { at: new Date(0) }],
  'a.part.get("k") is an instance of WeakMap': () => new Map([["k", new WeakMap()]]),
  "a.part (one of its items) is a function": () => new Set([() => {}]),
  "a.part is an instance of Float64Array": () => new Float64Array(1),
  "a.part is an iterator": () => [1].values(),
  "a.part is a view of a larger buffer": () => new Uint8Array(2).subarray(1),
  "a.part has more than 4096 bytes": () => new Uint8Array(4097),
  'a.part[1] belongs to one of several classes with the name "Twin"': () =>
    [createClass(), createClass()].map((Class) => new Class()),
};

function assertRefuses(a: typeof Starter, problem: string): void {
  const start = `Cannot check these nodes with a search: ${problem}. `;
  assert.throws(
    () => check({ nodes: { a }, always: anything }),
    ({ message }: Error) => (assert.equal(message.slice(0, start.length), start), true),
  );
  assert.equal(check({ nodes: { a }, always: anything, random: { runs: 1 } }).runs, 1);
}

Deno.test("a search names the field that it cannot copy or compare, whenever that is set", () => {
  for (const [problem, create] of Object.entries(PROBLEMS)) {
    class Early extends Starter {
      part = create();
    }
    class Late extends Starter {
      part: unknown;
      override onMessage() {
        this.part = create();
      }
    }
    // Copying drops these fields. That is only a problem for a node that uses them.
    if (!/extra field|Stack/.test(problem)) assertRefuses(Early, problem);
    assertRefuses(Late, problem);
  }
});

Deno.test("a search names a private field inside a node's field", () => {
  class Node extends Starter {
    part = new Secret();
    override onMessage() {
      this.part.increment();
    }
  }
  class Idle extends Starter {
    part = new Secret();
  }

  assertRefuses(Node, "a.part.#count is private");
  assertRefuses(Idle, "a.part.#count is private");
  assert.throws(
    () => check({ nodes: { a: Idle }, always: { p: ({ a }) => a.part.count === 0 } }),
    /a\.part\.#count is private/,
  );
});

Deno.test("a search accepts instances, cycles, frozen data and the context's functions", () => {
  class Entry {
    self = this;
  }
  class Node extends Starter {
    send = this.context.send;
    part = [new Entry(), Object.freeze({ bare: Object.create(null) }), this.context.peers];
  }
  assert.equal(check({ nodes: { a: Node }, always: anything }).states, 2);
});

Deno.test("state in a WeakMap does not hide a failure from a search", () => {
  const texts = new WeakMap<object, string>();
  class Node extends Starter {
    isReversed = false;
    override onStart() {
      for (const letter of "ab") this.context.send("a", letter);
    }
    override onMessage(_from?: string, letter?: unknown) {
      texts.set(this, (texts.get(this) ?? "") + letter);
      if (++this.count === 2) this.context.setTimer("look", 1);
    }
    onTimer() {
      this.isReversed = texts.get(this) === "ba";
    }
  }
  const options = { nodes: { a: Node }, harmlessVariables: ["texts"] };
  assert.throws(() => check({ ...options, always: { p: ({ a }) => !a.isReversed } }), {
    message: /^At step 3, "p" is false/,
  });
});
