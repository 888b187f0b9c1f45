/** Uses node:test, so that tests/package/engine_test.ts can also run this file on Node. */
import assert from "node:assert/strict";
import * as nodeCrypto from "node:crypto";
import process from "node:process";
import { test } from "node:test";
import {
  anything,
  assertBothPass,
  assertBothThrow,
  Starter,
} from "@/tests/support/check_in_both_modes.ts";
import { check } from "../mod.ts";

const createNode = (act: () => unknown) =>
  class extends Starter {
    override onMessage() {
      act();
    }
  };

class Store {
  #count = 0;
  increment() {
    this.#count++;
  }
}

test("a variable outside the nodes is refused by name, unless it is called harmless", () => {
  let vote = "a", uses = 0, made = 0;
  const [seen, table, store] = [new Set<string>(), { rows: new Map() }, new Store()];
  const grant = () => vote ??= "a";
  const append = (rows: Map<number, number>) => rows.set(rows.size, 1);
  const tools = { use: () => uses++ };
  class Counted extends Starter {
    static total = 0;
    override onMessage() {
      (this.constructor as typeof Counted).total++;
    }
  }
  const [db, bytes, named] = [new Map(), new DataView(new ArrayBuffer(4)), new Map()];
  const put = (target = db) => target.set(target.size, 1);
  const ids = (function* () {
    while (true) yield 1;
  })();
  class Shadowing extends Starter {
    override onMessage() {
      append(named);
    }
    describe(named: string) {
      return named;
    }
  }
  class Made extends Starter {
    isMade = ++made > 0;
  }
  const nodesByVariable = {
    vote: createNode(() => grant()),
    seen: createNode(() => seen.add("a")),
    table: createNode(() => append(table.rows)),
    store: createNode(() => store.increment()),
    uses: createNode(() => tools.use()),
    db: createNode(() => put()),
    bytes: createNode(() => bytes.setUint32(0, bytes.getUint32(0) + 1)),
    ids: createNode(() => ids.next()),
    named: Shadowing,
    made: Made,
    Counted,
  };

  for (const [name, a] of Object.entries(nodesByVariable)) {
    assertBothThrow({ nodes: { a } }, new RegExp(`\`${name}\`, which is outside its fields`));
    assertBothPass({ nodes: { a }, always: anything, harmlessVariables: [name] });
  }
});

test("a change inside an outside object is refused, whatever kind of value it holds", () => {
  const cases = [
    [{ count: 0 }, (part) => part.count++],
    [[], (part) => part.push(1)],
    [new Set(), (part) => part.add(part.size)],
    [new Set([{ count: 0 }]), ([item]) => item.count++],
    [new Map(), (part) => part.set(part.size, 1)],
    [new Map([[{ count: 0 }, 1]]), ([[key]]) => key.count++],
    [new Date(0), (part) => part.setTime(part.getTime() + 1)],
    [new Uint32Array(1), (part) => part[0]++],
    [new URL("https://example.com/"), (part) => part.searchParams.append("a", "1")],
  ];

  for (const [part, change] of cases) {
    const box = { part };
    assertBothThrow(
      { nodes: { a: createNode(() => change(box.part)) } },
      /`box`, which is outside/,
    );
  }
});

test("a clock or a source of random numbers that was saved before the check is refused", () => {
  const { random } = Math;
  const { now } = Date;
  const clock = { read: Date.now };
  const elapsed = performance.now.bind(performance);
  const uses = {
    "`random`, which holds the real Math.random": () => random(),
    "`now`, which holds the real Date.now": (read = now) => read(),
    "`clock`, which holds the real Date.now": () => clock.read(),
    "`elapsed`, which holds the real performance.now": () => elapsed(),
  };

  for (const [problem, use] of Object.entries(uses)) {
    assertBothThrow({ nodes: { a: createNode(use) } }, new RegExp(`a uses ${problem}`));
  }
});

test("a write through an alias of globalThis is refused", () => {
  const count = () => {
    const shared = globalThis as { runCount?: number };
    shared.runCount = (shared.runCount ?? 0) + 1;
  };

  assertBothThrow({ nodes: { a: createNode(count) } }, /`globalThis`, which is outside/);
  Reflect.deleteProperty(globalThis, "runCount");
});

test("a change to a collection in globalThis is refused", () => {
  const add = () => {
    const rows = globalThis.sharedRows;
    rows.push(1);
  };
  globalThis.sharedRows = [];

  assertBothThrow({ nodes: { a: createNode(add) } }, /`sharedRows`, which is outside/);
  Reflect.deleteProperty(globalThis, "sharedRows");
});

test("a class in a schema, a regular expression and a later variable are not outside state", () => {
  const schema = { createdAt: Date };
  let term = 0;
  const a = createNode(() => [term instanceof schema.createdAt, /term=\d+/, () => later]);

  assertBothPass({ nodes: { a }, always: { isFirst: () => term === 0 } });
  const later = term++;
});

test("nodes may use a constant date, URL or immutable number", () => {
  class Amount {
    constructor(readonly cents: number) {}
    add(cents: number) {
      return new Amount(this.cents + cents);
    }
  }
  const [epoch, url, zero] = [new Date(0), new URL("https://example.com/?a=1"), new Amount(0)];
  class Reading extends Starter {
    text = "";
    override onMessage() {
      this.text = `${epoch.getTime()} ${url.searchParams.get("a")} ${zero.add(1).cents}`;
    }
  }

  assertBothPass({ nodes: { a: Reading }, always: anything });
});

test("nodes may read constants and use modules, and properties may write to variables", () => {
  const limits = new Map([["a", { max: 1 }]]);
  let count = 0;
  const a = createNode(() => {
    assert.equal(limits.get("a")!.max, 1);
    return nodeCrypto.createHash("sha1").update(process.version).digest();
  });

  assertBothPass({ nodes: { a }, always: { counts: () => ++count > 0 } });
});

test("a search reads the classes of the objects in a node's fields", () => {
  let last = 0;
  class Entry {
    touch() {
      return last = 0;
    }
  }
  const classes = { Entry };
  class Node extends Starter {
    entry = new classes.Entry();
  }

  assert.throws(() => check({ nodes: { a: Node }, always: anything }), /a changes `last`/);
  assert.equal(last, 0);
});
