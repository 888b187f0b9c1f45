/** What real nodes do with old, lost and damaged files, strangers and crowds. */
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { createServer } from "node:net";
import { serialize } from "node:v8";
import { unpackTar } from "modern-tar";
import { LANGUAGES } from "@/languages/languages.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";
import { openProject, readSolutions, START } from "./run_project.ts";

/** Copies the programs and data of a release's project, killed after it had added 1 to 14 to `sum`. */
async function copyOldProject(version, language, cwd) {
  const archive = await Deno.open(`tests/releases/${version}.project.tar.gz`);
  const entries = await unpackTar(archive.readable.pipeThrough(new DecompressionStream("gzip")));
  await Deno.mkdir(`${cwd}/data`);
  for (const { header: { name }, data } of entries) {
    if (name.startsWith(language)) await Deno.writeFile(cwd + name.slice(language.length), data);
  }
}

/** Starts nodes, and waits until they run. Returns a function that kills them. */
async function startNodes(project, nodes) {
  const countStarts = () => project.text().split("is process").length;
  const goal = countStarts() + nodes.length;
  const ends = nodes.map((node) => project.start(node));
  await waitUntil(`${nodes} run`, () => countStarts() === goal);
  return () => project.kill().then(() => Promise.all(ends.map((end) => end())));
}

/** Starts a node that must refuse to run. Returns what it prints. */
async function readRefusal(project, node) {
  const before = project.text().length;
  const end = project.start(node);
  const read = () => project.text().slice(before);
  await waitUntil(`${node} runs or refuses`, () => /is process|data\//.test(read()));
  assert.doesNotMatch(read(), /is process|too old/);
  assert.equal(await end(), 1);
  return read();
}

function ask(project, node, key, init = {}) {
  return waitUntil(`${node} answers`, async () => {
    const answer = await project.request(node, key, init);
    return answer.status === 200 && answer;
  });
}

function readToEnd(socket) {
  const signal = AbortSignal.timeout(PATIENCE_MS);
  return new Response(socket.readable.pipeThrough(new TransformStream(), { signal })).text();
}

/** Listens on a port until a node sends something. Returns those bytes. */
async function intercept(port) {
  const sockets = [];
  let heard;
  const server = createServer((socket) => {
    sockets.push(socket.on("error", () => {}).on("data", (bytes) => heard ??= bytes));
  }).listen(port, "127.0.0.1");
  try {
    return await waitUntil("a node sends a packet", () => heard);
  } finally {
    for (const socket of sockets) socket.destroy();
    await new Promise((resolve) => server.close(resolve));
  }
}

function frame(bytes) {
  const header = Buffer.alloc(4);
  header.writeUInt32BE(bytes.length);
  return Buffer.concat([header, bytes, Buffer.alloc(32)]);
}

for (const language of LANGUAGES) {
  Deno.test(`${language.title} opens 1.7's data, which has checksums`, async () => {
    await using project = await openProject(readSolutions(language));
    await copyOldProject("1.7.0", language.name, project.cwd);
    await startNodes(project, ["n1", "n2", "n3"]);
    assert.equal((await Deno.stat(`${project.cwd}/data`)).mode & 0o077, 0);
    for (const node of ["n1", "n2", "n3"]) {
      assert.equal((await ask(project, node, "sum")).value, 105);
    }
  });

  Deno.test(`${language.title} opens 1.6's data, and refuses a bad or lost file`, async () => {
    await using project = await openProject(readSolutions(language));
    await copyOldProject("1.6.0", language.name, project.cwd);
    let stop = await startNodes(project, ["n1", "n2", "n3"]);
    assert.equal((await ask(project, "n1", "sum")).value, 105);
    await waitUntil("n1 saves", async () => (await project.request("n1", "")).entries > 15);
    await stop();

    const path = `${project.cwd}/data/n1`;
    const whole = await Deno.readFile(path);
    const flip = (at) => whole.with(at, whole[at] ^ 1);
    for (const damaged of [flip(0), flip(whole.length >> 1), whole.subarray(0, -20), Buffer.of()]) {
      await Deno.writeFile(path, damaged);
      assert.match(await readRefusal(project, "n1"), /^data\/n1 is damaged[^]*see\n'If a file is/m);
    }
    await Deno.copyFile(`${project.cwd}/data/n2`, path);
    assert.match(await readRefusal(project, "n1"), /^data\/n1 belongs to n2/m);
    await Deno.remove(path);
    assert.match(await readRefusal(project, "n1"), /^data\/n1 is missing/m);

    // The README's repair.
    stop = await startNodes(project, ["n2", "n3"]);
    const { answeredBy: leader } = await ask(project, "n2", "seats", { method: "PUT", body: "42" });
    await stop();
    const follower = leader === "n2" ? "n3" : "n2";
    await Deno.copyFile(`${project.cwd}/data/${follower}`, path);
    await Deno.writeTextFile(`${project.cwd}/data/cluster/n1.adopt`, "");
    await startNodes(project, ["n1", follower]);
    assert.equal((await ask(project, "n1", "sum")).value, 105);
    assert.equal((await ask(project, "n1", "seats")).value, 42);
  });

  Deno.test(`${language.title} tells a first start from lost data, and trusts no stranger`, async () => {
    await using project = await openProject(readSolutions(language));
    const { cwd, cluster } = project;
    // A crash has interrupted the first start.
    await project.run("mkdir -p data/cluster.new-1 && touch data/cluster.new-1/secret");
    let stop = await startNodes(project, ["n2", "n3"]);
    await ask(project, "n2", "seats", { method: "PUT", body: "42" });
    const oldToken = await project.readAuthorization("n2");

    // A stranger takes n1's port, and passes a packet for n1 on to n2.
    const heard = await intercept(cluster.n1.peerPort);
    assert.doesNotMatch(heard.toString("latin1"), /raft|store|command/);
    const socket = await Deno.connect({ port: cluster.n2.peerPort });
    await socket.write(heard);
    assert.equal(await readToEnd(socket), "");

    // n1 runs in a folder of its own, which has no data.
    await project.run("mkdir own && cp -r host raft store *.json own");
    const alone = await project.test(`cd own && ${START[language.name]} n1`);
    assert.match(alone.output, /^data\/cluster is missing, but n2's port/m);
    await stop();

    await Deno.rename(`${cwd}/data`, `${cwd}/old`);
    stop = await startNodes(project, ["n1", "n2"]);
    assert.equal((await ask(project, "n2", "seats")).value, 0);
    const headers = { Authorization: oldToken };
    assert.equal((await project.request("n2", "seats", { headers })).status, 401);
    await stop();
    await Deno.copyFile(`${cwd}/old/n2`, `${cwd}/data/n2`);
    assert.match(await readRefusal(project, "n2"), /^data\/n2 is from another cluster/m);
    await Deno.remove(`${cwd}/data/n1`);
    assert.match(await readRefusal(project, "n1"), /^data\/n1 is missing/m);
  });

  Deno.test(`${language.title} hangs up on garbage, and serves 50 clients at once`, async () => {
    await using project = await openProject(readSolutions(language));
    await startNodes(project, ["n1", "n2", "n3"]);
    const curl = Buffer.from("GET /seats HTTP/1.1\r\nHost: 127.0.0.1\r\nAccept: */*\r\n\r\n");
    for (const garbage of [frame(Buffer.of()), frame(serialize(7)), frame(serialize([])), curl]) {
      const socket = await Deno.connect({ port: project.cluster.n1.peerPort });
      await socket.write(garbage);
      assert.equal(await readToEnd(socket), "");
    }
    await ask(project, "n1", "sum");

    // A paused node accepts nothing, so the system must queue all connections, as in a rush.
    const { pid } = await project.request("n1", "");
    await project.run(`kill -STOP ${pid}`);
    const address = { port: project.cluster.n1.httpPort, signal: AbortSignal.timeout(PATIENCE_MS) };
    const sockets = await Promise.all(Array.from({ length: 50 }, () => Deno.connect(address)));
    await project.run(`kill -CONT ${pid}`);
    const head = `POST /sum HTTP/1.0\r\nAuthorization: ${await project.readAuthorization("n1")}`;
    const answers = await Promise.all(sockets.map(async (socket) => {
      await socket.write(Buffer.from(`${head}\r\nContent-Length: 1\r\n\r\n1`));
      return await readToEnd(socket);
    }));

    // A slow machine may answer 504, and then the write may still take effect.
    for (const answer of answers) assert.match(answer, /^HTTP\S+ (200|504)/);
    const confirmed = answers.filter((answer) => /^\S+ 200/.test(answer)).length;
    const { value } = await ask(project, "n1", "sum");
    assert.ok(confirmed <= value && value <= 50, `${confirmed} confirmed, and ${value} counted`);
    assert.doesNotMatch(project.text(), /has stopped/);
  });
}

Deno.test("Python's nodes end if the process that started them is killed", async () => {
  await using project = await openProject(readSolutions(PYTHON));
  const end = project.run("echo $$ >pid && exec python3 -m host");
  await waitUntil("all nodes run", () => project.text().match(/is process/g)?.length === 3);

  await project.run("kill -9 $(cat pid)");

  await end; // Each of the nodes keeps the output open.
});

/** Makes asyncio raise whenever it closes a connection, as it can on Windows. */
const WINDOWS_SCRIPT = `
import runpy
from asyncio.selector_events import _SelectorTransport as Transport
close = Transport._call_connection_lost
def close_and_raise(self, error):
    close(self, error)
    print("reset", flush=True)
    raise ConnectionResetError()
Transport._call_connection_lost = close_and_raise
runpy.run_module("host", run_name="__main__")
`;

Deno.test("a Python node outlives an error from the connection to a dead peer", async () => {
  await using project = await openProject(readSolutions(PYTHON));
  await Deno.writeTextFile(`${project.cwd}/windows.py`, WINDOWS_SCRIPT);
  await startNodes(project, ["n1", "n2"]);
  const exit = project.run("python3 windows.py n3");
  await waitUntil("n3 runs", () => project.text().includes("n3 is process"));
  await ask(project, "n3", "sum");

  await project.kill("n1");
  await waitUntil("n3 loses a connection", () => project.text().includes("reset"));

  await ask(project, "n3", "sum");
  assert.doesNotMatch(project.text(), /has stopped/);
  await project.kill();
  await exit;
});

Deno.test("a Python node stops at a ConnectionError from its own code", async () => {
  const solutions = readSolutions(PYTHON);
  const raft = `${solutions.raft}\ndef fail(*_): raise ConnectionError()\nRaftNode.on_timer = fail`;
  await using project = await openProject({ ...solutions, raft });

  assert.equal(await project.start("n1")(), 1);
  assert.match(project.text(), /ConnectionError\nn1 has stopped/);
});

/** Imitates macOS, first with a file system that has `F_FULLFSYNC`, and then with one that doesn't. */
const MACOS_SCRIPT = `
import fcntl, os, sys
from host.system import Files
def refuse(*_): raise OSError()
sys.platform, fcntl.F_FULLFSYNC, os.fsync = "darwin", "full", lambda _: print("plain")
for fcntl.fcntl in [lambda _, command: print(command), refuse]:
    Files().fsync("cluster.json")
`;

Deno.test("on macOS, a Python node flushes the drive's cache if it can", async () => {
  await using project = await openProject(readSolutions(PYTHON));
  await Deno.writeTextFile(`${project.cwd}/macos.py`, MACOS_SCRIPT);

  assert.deepEqual(await project.test("python3 macos.py"), { code: 0, output: "full\nplain\n" });
});
