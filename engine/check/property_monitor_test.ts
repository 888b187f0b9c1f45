import assert from "node:assert/strict";
import { assertBothPass, assertBothThrow, Starter } from "@/tests/support/check_in_both_modes.ts";
import { check, type Context, type Data, type Model, registerModel } from "../mod.ts";

/** Sets its value at each timeout, and tells its peer. */
function createReplica(
  { editMs, repeats, keepsLarger }: { editMs: number; repeats?: true; keepsLarger?: true },
) {
  return class {
    value = "";
    constructor(readonly context: Context<string>) {}
    onStart() {
      this.context.setTimer("edit", editMs);
    }
    onTimer() {
      this.onMessage("", this.context.id);
      this.context.send(this.context.peers[0], this.value);
      if (repeats) this.onStart();
    }
    onMessage(_from: string, value: string) {
      if (!keepsLarger || value > this.value) this.value = value;
    }
  };
}

const same = { same: ({ a, b }: Record<string, { value: string }>) => a.value === b.value };

function converge(replica: Parameters<typeof createReplica>[0], timeouts: number) {
  const Replica = createReplica(replica);
  return { nodes: { a: Replica, b: Replica }, eventuallyAlways: same, faults: { timeouts } };
}

Deno.test("replicas that overwrite each other forever meet eventually, but not eventuallyAlways", () => {
  const { eventuallyAlways, ...options } = converge({ editMs: 500, repeats: true }, 0);

  assertBothPass({ ...options, eventually: eventuallyAlways });
  assertBothThrow(
    { ...options, eventuallyAlways },
    /^The faults end at step 1, but "same" does not stay true: it is false 10000 ms later\./,
  );
  assertBothPass({
    ...converge({ editMs: 500, repeats: true, keepsLarger: true }, 2),
    settleMs: 999,
  });
});

Deno.test("eventuallyAlways waits for a timer that is set for longer than settleMs", () => {
  assertBothThrow(converge({ editMs: 60_000 }, 0), /it is false 60000 ms later/);
});

Deno.test("eventuallyAlways sees the messages of a late timer, and never stops before one", () => {
  const createNode = (lateMs: number, beats: boolean) =>
    class extends Starter {
      override onStart() {
        this.context.setTimer("late", lateMs);
        this.onTimer("beat");
      }
      onTimer(name: string) {
        if (name === "late") super.onStart();
        else if (beats) this.context.setTimer("beat", 50);
      }
    };
  const options = {
    eventuallyAlways: { p: ({ a }: { a: Starter }) => a.count === 0 },
    faults: { timeouts: 0 },
  };

  assertBothThrow({ nodes: { a: createNode(60_000, false) }, ...options }, /does not stay true/);
  assert.throws(() => check({ nodes: { a: createNode(3_600_000, true) }, ...options }), /watched/);
});

Deno.test("eventuallyAlways fails if it is never true, or has no answer", () => {
  const fails = (p: () => unknown, message: RegExp) =>
    assertBothThrow({ nodes: { a: Starter }, eventuallyAlways: { p } }, message);

  fails(() => false, /"p" stays false for 10000 ms/);
  fails(() => 1, /"p" returned 1 instead/);
});

Deno.test("a message that arrives too early, and is ignored, still fails eventually", () => {
  class Late extends Starter {
    isReady = false;
    override onStart() {
      super.onStart();
      this.context.setTimer("ready", 0);
    }
    onTimer() {
      this.isReady = true;
    }
    override onMessage() {
      if (this.isReady) this.count++;
    }
  }
  for (const kind of ["eventually", "eventuallyAlways"]) {
    const properties = { p: ({ a }: { a: Late }) => a.count > 0 };
    assertBothThrow({ nodes: { a: Late }, [kind]: properties }, /"p" stays false/);
  }
});

Deno.test("sometimes needs one state in which it is true", () => {
  const sometimes = { twice: ({ a }: { a: Starter }) => a.count === 2 };
  const nodes = { a: Starter };

  assertBothPass({ nodes, sometimes, faults: { duplicates: 1 } });
  assertBothThrow({ nodes, sometimes }, /^"twice" is false in all (2 states|1000 random runs)/);
  assertBothThrow({ nodes, sometimes: { p: () => 1 } }, /^At the start, "p" returned 1/);
});

/** Creates a node that notes the given calls and returns, one in each step. */
const createClient = (...notes: [string, Data?][]) =>
  class extends Starter {
    override onMessage() {
      this.context.note(...notes[this.count++]);
      if (this.count < notes.length) this.onStart();
    }
  };

const linearizable = registerModel();
const WRITE: [string, Data] = ["call", { kind: "write", value: 1 }];
const READ: [string, Data] = ["call", { kind: "read" }];

Deno.test("an operation that never returns may take effect or not, but only once", () => {
  const read = (value: Data): [string, Data][] => [READ, ["return", value]];

  assertBothPass({ nodes: { a: createClient(WRITE, ...read(null), ...read(1)) }, linearizable });
  assertBothThrow(
    { nodes: { a: createClient(WRITE, ...read(1), ...read(null)) }, linearizable },
    /^At step 5, the operations are not linearizable: .* without an answer; .* got 1; .* got null\./,
  );
});

Deno.test("a model gets bytes as bytes", () => {
  const nodes = { a: createClient(READ, ["return", Uint8Array.of(1)]) };

  assertBothPass({ nodes, linearizable: registerModel(Uint8Array.of(1)) });
  assertBothThrow({ nodes, linearizable: registerModel(Uint8Array.of(2)) }, /and got \[1\]/);
});

Deno.test("a model of one's own may fail for an operation that cannot come first", () => {
  const stack: Model<readonly number[], number | "pop", Data> = {
    initial: [],
    apply(state, input) {
      if (input !== "pop") return [...state, input];
      assert.ok(state.length > 0);
      return state.slice(0, -1);
    },
    allows: (state, input, output) => input !== "pop" || state.at(-1) === output,
    keyOf: String,
    isRead: () => false,
    isOverwrite: () => false,
    matters: (input) => input !== "pop",
  };
  const a = createClient(["call", 7], ["return"], ["call", "pop"], ["return", 7]);

  assert.equal(check({ nodes: { a }, linearizable: stack }).states, 5);
});

Deno.test("linearizable does not pass operations that it cannot judge", () => {
  const fails = (a: unknown, message: RegExp) =>
    assertBothThrow({ nodes: { a }, linearizable }, message);

  fails(createClient(READ, ["returns", 7]), /^No operation returns in any of/);
  fails(createClient(["return", 7]), /^At step 1, a noted "return" without an open "call"/);
  fails(createClient(["call", { op: "read" }], ["return", 7]), /^At step \d, the model threw/);
  fails(createClient(["call", { kind: "append", value: [1] }]), /expected a string to append/);
  assertBothThrow({ nodes: { a: Starter }, linearizable: registerModel }, /to be a model/);
});
