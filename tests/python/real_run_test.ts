/** The limits that a program meets in a run of real processes: its size and its length. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { serialize } from "node:v8";
import type { Context, Data, Node } from "@/engine/types.ts";
import { copyData, DATA_PARTS_MAX } from "@/engine/world/copy_data.ts";
import { callGuest, type Guest, LimitExceededError } from "@/engine/world/guest.ts";
import { RUNTIMES } from "@/sandbox/runtimes.ts";
import { Host } from "@/tools/real/node/host.ts";
import { Program } from "@/tools/real/node/program.ts";
import { CLIENT_COUNT, computePauseMs } from "@/tools/real/run_background_clients.ts";
import { RUN_MINUTES_MAX } from "@/tools/real/run_for_real.ts";
import { createPythonGuest, loadPython } from "./load_python.ts";

/** Returns the length of the log if every command of the clients is answered at once, and logged. */
function computeLongestLog(): number {
  let entryCount = 0;
  for (let ms = 0; ms < RUN_MINUTES_MAX * 60_000; entryCount++) {
    ms += computePauseMs(entryCount) / CLIENT_COUNT;
  }
  return entryCount;
}

/** Calls a guest's function `call`, and copies the result as a context would. */
function call(guest: Guest, value: Data): Data {
  const exports = guest.instantiate() as { call(value: Data): Data };
  return callGuest(guest, () => copyData(exports.call(value)));
}

Deno.test("the clients keep the log below 2,000 entries for a whole run", () => {
  assert.ok(computeLongestLog() < 2_000, `${computeLongestLog()} entries`);
});

Deno.test("the solution in Python saves, loads and applies twice the longest log", async () => {
  const source = await Deno.readTextFile("solutions/raft-persistence/python/solution.py");
  const api = await Deno.readTextFile("exercises/raft-persistence/python/api.py");
  const file = new Map<string, Data>();
  const disk = { read: file.get.bind(file), write: file.set.bind(file), flush() {} };
  const host = new Host({ id: "n1", disk, endpoint: { send() {} }, onError: assert.ifError });
  const applied: Data[] = [];
  const context: Context = {
    ...host.createContext("raft", () => {}),
    apply: (_index, body) => void applied.push(body),
  };
  const load = () => createPythonGuest({ source, api, exports: { RaftNode: "class" } });
  const program = new Program("Raft", "RaftNode", load);
  const entries = Array.from({ length: 2 * computeLongestLog() }, (_, index) => {
    const id = `n2.0123456789a.${index}`;
    const entry = serialize({ id: `c${index}`, op: "add", key: "likes-101", amount: 1 });
    const body = { id, term: 1, entry: entry.toString("base64") };
    return { term: 1, command: { id, client: "client", body } };
  });
  const append = (raft: Node, prevLogIndex: number, leaderCommit: number) => {
    const place = { prevLogIndex, prevLogTerm: Math.sign(prevLogIndex), leaderCommit };
    const message = { type: "AppendEntries", term: 1, leaderId: "n2", ...place };
    program.call(() =>
      raft.onMessage!("n2", { ...message, entries: entries.slice(prevLogIndex) } as never)
    );
  };

  append(program.create(context), 0, 0);
  append(program.create(context), entries.length, entries.length);

  assert.deepEqual(applied, entries.map(({ command }) => command.body));
});

Deno.test("a value has the same number of parts in Python as in TypeScript", () => {
  const guest = loadPython("def call(value):\n    return value", { call: "function" });
  const items = [[0, 1], [{ a: 1, b: "2", c: null }, 2], [new Map([[1, 2], [3, 4]]), 2]] as const;

  for (const [item, partsPerItem] of items) {
    const fitting = Array(Math.floor((DATA_PARTS_MAX - 1) / partsPerItem)).fill(item);

    for (const copy of [copyData, (value: Data) => call(guest, value)]) {
      assert.equal((copy(fitting) as Data[]).length, fitting.length);
      assert.throws(() => copy([...fitting, item]), /more than 100000 parts/);
    }
  }
});

Deno.test("a value with few parts still cannot fill the host's memory", () => {
  const source = "def call(count):\n    return [dict.fromkeys(range(count))] * 1000";

  assert.throws(
    () => call(loadPython(source, { call: "function" }), 1000),
    /more than 1000000 keys and values/,
  );
});

Deno.test("a program can have another total of fuel than a submission, in both languages", () => {
  const exports = { call: "function" } as const;
  const typescript = "export function call(n) { for (let i = 0; i < n; i++); }";
  const python = "def call(n):\n    for i in range(n): pass";
  const api = "from typing import Protocol\nclass Program(Protocol):\n" +
    "    def call(self, n: int) -> None: ...";
  const guests = [
    RUNTIMES.typescript()({ source: typescript, exports, fuelTotal: 10_000_000 }),
    createPythonGuest({ source: python, exports, api, fuelTotal: 10_000_000 }),
  ];

  for (const guest of guests) {
    call(guest, 100_000);
    assert.throws(() => {
      for (let count = 0; count < 100; count++) call(guest, 100_000);
    }, LimitExceededError);
  }
});
