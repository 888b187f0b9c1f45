/** Runs a learner's project as its README says, in a folder outside the checkout. */
import assert from "node:assert/strict";
import { dirname } from "node:path";
import { unzipSync } from "fflate";
import { locateFiles } from "@/languages/languages.ts";
import { PROJECT_NAME, zipProject } from "@/server/submissions/project.ts";
import { collectOutput } from "@/tests/server/start_site.ts";
import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";
import { checkHistory } from "@/tools/real/check_history.ts";

const NODES = ["n1", "n2", "n3"];
export const START = { typescript: "npm start", python: "python3 -m host" };
const TEST = { typescript: "npm test --silent", python: "python3 -m tests" };
/** For any command. The slowest, the project's tests, takes minutes on a busy machine. */
const COMMAND_MS_MAX = 2.5 * PATIENCE_MS;

export function readSolutions(language) {
  const [raft, store] = ["raft-snapshots", "raft-kv"]
    .map((slug) => Deno.readTextFileSync(locateFiles(slug, language).solution));
  return { language: language.name, raft, store };
}

/** Unpacks and installs a project. Disposing of it kills its nodes, and deletes its folder. */
export async function openProject({ language, raft, store }) {
  const temp = await Deno.makeTempDir();
  const cwd = `${temp}/${PROJECT_NAME}`;
  const zip = zipProject({ language, raft, store, mayPublish: true });
  for (const [path, bytes] of Object.entries(unzipSync(zip))) {
    await Deno.mkdir(dirname(`${temp}/${path}`), { recursive: true });
    await Deno.writeFile(`${temp}/${path}`, bytes);
  }
  const cluster = await moveToFreePorts(cwd);

  const outputs = [];
  /** Starts a command. Returns a function that waits for its exit code. */
  const spawn = (command) => {
    const options = { args: ["-c", command], cwd, stdout: "piped", stderr: "piped" } as const;
    const child = new Deno.Command("sh", { ...options, stdin: "null" }).spawn();
    const output = collectOutput(child);
    outputs.push(output);
    return async () => {
      await waitUntil(`"${command}" ends`, output.hasEnded, COMMAND_MS_MAX);
      return (await child.status).code;
    };
  };
  const run = (command) => spawn(command)();
  const text = () => outputs.map((output) => output.text()).join("");
  const killed = new Set();
  const kill = async (node = "n\\d") => {
    const pids = [...text().matchAll(new RegExp(`${node} is process (\\d+)`, "g"))]
      .map(([, pid]) => pid).filter((pid) => !killed.has(pid) && killed.add(pid));
    await run(`kill -9 ${pids.join(" ")}`);
  };
  if (language === "typescript") assert.equal(await run("npm install --prefer-offline"), 0, text());
  return {
    cwd,
    cluster,
    readAuthorization: (node) => readAuthorization(cwd, node),
    run,
    text,
    kill,
    /** Starts all nodes, or one. Returns a function that waits for the exit code. */
    start: (node = "") => spawn(`${START[language]} ${node}`),
    /** Runs the project's own tests, or another command. Returns its exit code and its output. */
    async test(command = TEST[language]) {
      const code = await run(command);
      return { code, output: outputs.at(-1).text() };
    },
    async request(node, path, init = {}) {
      const url = `http://127.0.0.1:${cluster[node].httpPort}/${path}`;
      // If a reused connection breaks, `fetch` tries a new one. It would then report a refusal,
      // although the node got the request before it died.
      const Authorization = await readAuthorization(cwd, node);
      const headers = { Authorization, ...init.headers, Connection: "close" };
      const signal = AbortSignal.timeout(PATIENCE_MS);
      const response = await fetch(url, { ...init, headers, signal });
      return { status: response.status, ...await response.json() };
    },
    async [Symbol.asyncDispose]() {
      await waitUntil("all processes end", async () => {
        await kill();
        return outputs.every((output) => output.hasEnded());
      });
      await Deno.remove(temp, { recursive: true });
    },
  };
}

/** Returns the header that `curl -K` would send. A node that has never run has none. */
async function readAuthorization(cwd, node) {
  const text = await Deno.readTextFile(`${cwd}/data/${node}.auth`).catch(() => "");
  return text.match(/Authorization: (.*)"/)?.[1] ?? "";
}

/** Rewrites cluster.json, and returns its content. */
async function moveToFreePorts(cwd) {
  const cluster = JSON.parse(await Deno.readTextFile(`${cwd}/cluster.json`));
  const ports = findFreePorts(2 * NODES.length);
  for (const id of NODES) {
    cluster[id] = { ...cluster[id], httpPort: ports.pop(), peerPort: ports.pop() };
  }
  await Deno.writeTextFile(`${cwd}/cluster.json`, JSON.stringify(cluster));
  return cluster;
}

/** Stays below the ports of outgoing connections, which could take one while its node is down. */
function findFreePorts(count) {
  const ports = [];
  for (let port = 10_000 + Deno.pid % 1_000 * 20; ports.length < count; port++) {
    try {
      Deno.listen({ hostname: "127.0.0.1", port }).close();
      ports.push(port);
    } catch (error) {
      if (!(error instanceof Deno.errors.AddrInUse)) throw error;
    }
  }
  return ports;
}

/** Kills the leader and then all nodes while three clients work. Returns the history's verdict. */
export async function killAndCheck(project) {
  const history = [];
  const work = (count) => runClients(project, history, count);
  const readStatus = (node) => project.request(node, "").catch(() => ({}));
  const waitForCluster = project.start();
  // Two nodes could do all the work, and a third that starts late would escape the kill.
  await waitUntil("all nodes run", () => {
    assert.doesNotMatch(project.text(), /has stopped|in use/);
    return NODES.every((node) => project.text().includes(`${node} is process`));
  });
  await work(20);
  const leader = await waitUntil("a node leads", async () => {
    const statuses = await Promise.all(NODES.map(readStatus));
    return NODES.find((_, index) => statuses[index].isLeader);
  });
  await Promise.all([work(40), project.kill(leader)]);
  const { entries } = await readStatus(NODES.find((node) => node !== leader));
  const waitForRestarted = project.start(leader);
  await waitUntil("it catches up", async () => (await readStatus(leader)).entries >= entries);
  await work(10);
  const lastWork = work(30);
  await project.kill();
  await Promise.all([waitForCluster(), waitForRestarted()]);
  project.start();
  await lastWork;
  return checkHistory(history);
}

/** Reads, sets and adds at all nodes, until `count` more requests have been answered. */
async function runClients(project, history, count) {
  const countAnswers = () => history.filter(({ answer }) => answer).length;
  const goal = countAnswers() + count;
  await waitUntil(`${count} requests are answered`, async () => {
    assert.doesNotMatch(project.text(), /has stopped|in use/);
    await Promise.all(NODES.map((node) => callOnce(project, history, node)));
    return countAnswers() >= goal;
  }).catch((error) => assert.fail(`${error.message}\n${project.text()}`));
}

let callCount = 0;

async function callOnce(project, history, node) {
  const id = ++callCount;
  // Nobody sets the sum, so a lost addition shows in every later read.
  const [method, input] = [
    ["POST", { op: "add", key: "sum", amount: id }],
    ["GET", { op: "get", key: "sum" }],
    ["PUT", { op: "put", key: "last", value: id }],
    ["GET", { op: "get", key: "last" }],
  ][id % 4];
  const call = { id, client: node, input, calledAt: performance.now(), returnedAt: Infinity };
  try {
    const body = method === "GET" ? undefined : String(id);
    const { status, value } = await project.request(node, input.key, { method, body });
    const answer = { answer: {}, output: value, returnedAt: performance.now() };
    // A restarted node refuses its earlier token.
    if (status !== 401) history.push(status === 200 ? { ...call, ...answer } : call);
  } catch (error) {
    // A request that has reached a node may take effect, although that node has died.
    if (!/Connection refused/.test(`${error} ${error.cause}`)) history.push(call);
  }
}
