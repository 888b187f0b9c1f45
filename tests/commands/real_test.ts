/** A learner's store as three real processes. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";
import { loadCheckoutRuntime } from "@/tools/exercise/load_checkout_runtime.ts";
import { checkHistory } from "@/tools/real/check_history.ts";
import { checkoutNodeCommand } from "@/tools/real/checkout_node_command.ts";
import { Cluster, type ClusterOptions } from "@/tools/real/cluster.ts";
import { NODES } from "@/tools/real/protocol.ts";

const STORE = "solutions/raft-kv/solution.ts";
const RAFT = "solutions/raft-persistence/solution.ts";

/** Starts the learner's program on Node, without a terminal. */
function startProgram(...options: readonly string[]) {
  const child = new Deno.Command("node", {
    args: ["_fresh/learn/program.mjs", "real", ...options],
    stdin: "null",
    stdout: "piped",
    signal: AbortSignal.timeout(PATIENCE_MS),
  }).spawn();
  let output = "";
  const printed = child.stdout.pipeThrough(new TextDecoderStream())
    .pipeTo(new WritableStream({ write: (part) => void (output += part) }));
  return {
    child,
    waitFor: (pattern: RegExp) => waitUntil(`it prints ${pattern}`, () => output.match(pattern)),
    ended: Promise.all([child.status, printed]).then(([{ code }]) => ({ code, output })),
  };
}

async function withCluster(
  store: string | ClusterOptions["programs"],
  body: (cluster: Cluster) => Promise<void>,
) {
  const programs = typeof store === "string"
    ? { store: { source: store, language: "typescript" } as const }
    : store;
  const cluster = new Cluster({ programs, nodeCommand: checkoutNodeCommand });
  try {
    await cluster.start();
    await waitUntil("there is a leader", () => cluster.leader ?? cluster.failure);
    await body(cluster);
  } finally {
    await cluster.stop();
  }
}

Deno.test("a store on the learner's Raft answers curl, survives kills, and is linearizable", async () => {
  const { waitFor, ended } = startProgram("--store", STORE, "--raft", RAFT);
  const [, tokenPath, address] = await waitFor(/curl -K (\S+) (127\S+)[^]*leads term/);
  const curl = async (...args: string[]) => {
    const { stdout } = await new Deno.Command("curl", { args: [...args, address] }).output();
    return JSON.parse(new TextDecoder().decode(stdout));
  };

  const refusal = await curl("-X", "PUT", "-d", "7");
  await waitUntil("a put is done", async () => (await curl("-K", tokenPath, "-XPUT", "-d42")).ok);
  const value = await waitUntil("a get is done", async () => (await curl("-K", tokenPath)).value);

  const { code, output } = await ended;
  assert.equal(code, 0, output);
  assert.match(refusal.error, /^Send this run's token/);
  assert.equal(value, 42);
  assert.match(output, /Killed all nodes[^]*Reads work again[^]*2 from curl\n/);
  assert.match(output, /next write: \d+ ms, \d+ ms, \d+ ms\n\nLinearizable/);
});

Deno.test("a node that catches up through a snapshot says so", async () => {
  const raft = "solutions/raft-snapshots/solution.ts";
  const { output } = await startProgram("--store", STORE, "--raft", raft).ended;

  assert.match(output, /n\d catches up through a snapshot/);
});

const FORGETFUL_RAFTS = [
  ["saves nothing", /this\.context\.save\(/, "void (", /forgotten its term|write was missing/],
  ["never syncs", /context\.save\(/, "context.write(", /forgotten its term|write was missing/],
  ["keeps only its term and vote", /this\.log = saved\.log;/, "", /write was missing/],
] as const;

for (const [fault, code, replacement, reason] of FORGETFUL_RAFTS) {
  Deno.test(`a Raft that ${fault} fails, with the reason`, async () => {
    const path = await Deno.makeTempFile({ suffix: ".ts" });
    await Deno.writeTextFile(path, (await Deno.readTextFile(RAFT)).replace(code, replacement));

    const { code: exitCode, output } = await startProgram("--store", STORE, "--raft", path).ended;

    await Deno.remove(path);
    assert.equal(exitCode, 1, output);
    assert.match(output, reason);
    assert.match(output, /A Raft must save its term, its vote and its log/);
  });
}

Deno.test("a hangup deletes the files before the command ends", async () => {
  const { child, waitFor, ended } = startProgram("--store", STORE);
  const [, folder] = await waitFor(/^Files: (.*)$/m);

  child.kill("SIGHUP");

  const { output } = await ended;
  assert.match(output, /^Operations answered/m);
  assert.equal(existsSync(folder), false);
});

Deno.test("if the command is killed, its nodes delete their files and end", async () => {
  const { child, waitFor, ended } = startProgram("--store", STORE);
  const [, folder] = await waitFor(/^Files: (.*)$[^]*leads term/m);
  assert.ok(existsSync(folder));

  child.kill("SIGKILL");

  await ended;
  await waitUntil("the files are gone", () => !existsSync(folder));
});

Deno.test("a store that adds twice is caught, also after all nodes were killed", async () => {
  await withCluster(await Deno.readTextFile("exercises/raft-kv/starter.ts"), async (cluster) => {
    const { client, nodes } = cluster;
    const read = async () => (await client.ask("Ben", "n1", { op: "get", key: "x" })).output ?? 0;
    const add = await client.ask("Ana", "n1", { op: "add", key: "x", amount: 1 });
    await waitUntil("the retry has counted", async () => {
      client.send(add, NODES);
      return await read() > 1;
    });

    for (const { process } of nodes) process!.kill();
    await waitUntil("all are down", () => nodes.every(({ process }) => process === undefined));
    cluster.restart();

    await waitUntil("the value is back", async () => await read() > 1);
    assert.equal(checkHistory(client.history).kind, "not linearizable");
  });
});

/** Answers a read with 2 once its data has come back from the log and from another node. */
const PYTHON_STORE = `
from dataclasses import dataclass
from enum import Enum
from api import Get

class Color(Enum):
    RED = 1

@dataclass(frozen=True)
class Box:
    color: Color
    content: object

DATA = Box(Color.RED, [{(1, "a"): {2**70, -1}}, frozenset("b"), None, 0.5])

class Store:
    def __init__(self, context):
        self.context = context
        self.sources = set()

    def on_command(self, command):
        if isinstance(command, Get):
            self.context.reply(command.id, len(self.sources))
        elif self.context.is_leader():
            self.context.append(DATA)
            self.context.reply(command.id)

    def on_apply(self, entry, term):
        if entry is not None:
            self.receive("log", entry)
            for peer in self.context.peers:
                self.context.send(peer, entry)

    def on_message(self, sender, message):
        self.receive("network", message)

    def receive(self, source, data):
        assert data == DATA and type(data.content[1]) is frozenset, data
        self.sources.add(source)
`;

Deno.test("Python's data keeps its types in messages, in a Raft in Python, and on disk", async () => {
  const raftSource = await Deno.readTextFile("solutions/raft-persistence/python/solution.py");
  const store = { ...await loadCheckoutRuntime("raft-kv", "python"), source: PYTHON_STORE };
  const raft = { ...await loadCheckoutRuntime("raft-persistence", "python"), source: raftSource };
  await withCluster({ store, raft }, async (cluster) => {
    const { client, nodes } = cluster;
    const hasDataArrived = async () =>
      cluster.failure ?? (await client.ask("Ben", "n1", { op: "get", key: "x" })).output === 2;
    await waitUntil("the data has arrived", async () => {
      await client.ask("Ana", "n1", { op: "put", key: "x", value: 1 });
      return await hasDataArrived();
    });
    assert.equal(cluster.failure, undefined);

    for (const { process } of nodes) process!.kill();
    await waitUntil("all are down", () => nodes.every(({ process }) => process === undefined));
    cluster.restart();

    await waitUntil("the data is back", hasDataArrived);
    assert.equal(cluster.failure, undefined);
  });
});

Deno.test("an endless loop ends the run, with its line", async () => {
  await withCluster("export class Store {\nonStart() { while (true); } }", (cluster) => {
    assert.match(cluster.failure!.message, /^n\d: Your store was stopped\..*line 2/);
    return Promise.resolve();
  });
});
