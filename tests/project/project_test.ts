import assert from "node:assert/strict";
import { diagnose } from "@/islands/language/python/create_python_answerer.ts";
import { Pyright } from "@/islands/language/python/pyright.ts";
import { getLanguage, LANGUAGES } from "@/languages/languages.ts";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { waitUntil } from "@/tests/support/wait_until.ts";
import { readPyrightScript } from "@/tools/build/bundle_type_checker.ts";
import { listProject } from "@/tools/sources/list_sources.ts";
import { killAndCheck, openProject, readSolutions } from "./run_project.ts";

/** Edits of our snapshot Raft that work in the simulator, but not in a naive host. */
const HABITS = {
  typescript: [
    ['save("state", { term,', 'save("state", { term: new Term(term),'],
    [
      "export class RaftNode {",
      "class Term { constructor(readonly n: number) {} toJSON() { return this.n; } }\n" +
      "Math.sumPrecise([1]);\nexport class RaftNode {",
    ],
  ],
  python: [
    ["class RaftNode:", "class Timer(Enum):\n    ELECTION = 'election'\n\n\nclass RaftNode:"],
    ['set_timer("election"', "set_timer(Timer.ELECTION"],
    ['clear_timer("election"', "clear_timer(Timer.ELECTION"],
  ],
};

for (const language of LANGUAGES) {
  const solutions = readSolutions(language);

  Deno.test(`a project in ${language.title} stays linearizable through kills`, async () => {
    const raft = applyEdits(solutions.raft, HABITS[language.name]);
    await using project = await openProject({ ...solutions, raft });

    assert.deepEqual(await killAndCheck(project), { kind: "linearizable" });
    assert.match(project.text(), /n\d gets \d+ entries from a snapshot/);
    if (language.name === "typescript") {
      assert.equal(await project.run("npm run check"), 0, project.text());
    }
  });

  Deno.test(`a lone node in ${language.title} refuses bad input, and says why it stalls`, async () => {
    await using project = await openProject(solutions);
    project.start("n1");
    await waitUntil("n1 runs", () => project.text().includes("n1 is process"));
    const put = (path, body, headers = {}) =>
      project.request("n1", path, { method: "PUT", body, headers });

    assert.equal((await put("seats", "many")).status, 400);
    assert.equal((await put("a/b", "1")).status, 400);
    assert.equal((await put("seats", "1", { Authorization: "" })).status, 401);
    assert.equal(await project.start("n1")(), 1);
    assert.match(project.text(), /Is n1 running already\?/);
    assert.match((await put("seats", "1")).error, /No node answered/);
    await waitUntil("n1 warns", () => project.text().includes("n1 has applied no entry"));
  });

  Deno.test(`an exception in ${language.title} stops the node with advice`, async () => {
    const raft = solutions.raft.replace("context.random()", "context.missing()");
    await using project = await openProject({ ...solutions, raft });

    assert.equal(await project.start("n2")(), 1);
    assert.match(project.text(), /missing[^]*n2 has stopped.*(run npm test|Differences from)/);
    assert.doesNotMatch(project.text(), /too old/);
  });
}

Deno.test("a node advises a newer Python if a built-in is missing", async () => {
  const solutions = readSolutions(getLanguage("python"));
  const missing = "import itertools, sys; sys.version_info = (3, 11); itertools.of_3_14";
  await using project = await openProject({ ...solutions, raft: `${solutions.raft}\n${missing}` });

  assert.equal(await project.start("n2")(), 1);
  assert.match(project.text(), /n2 has stopped.*too old/);
});

/** Prints what a node writes first. Unlike a pipe, this socket keeps the writes apart. */
const PRINT_FIRST_WRITE = `import socket, subprocess
ours, theirs = socket.socketpair(type=socket.SOCK_DGRAM)
node = subprocess.Popen(["python3", "-u", "-m", "host", "n1"], stdout=theirs)
ours.settimeout(120)
try:
    print(ours.recv(999))
finally:
    node.kill()`;

Deno.test("a node in unbuffered Python writes whole lines, so that they can't mix", async () => {
  await using project = await openProject(readSolutions(LANGUAGES[1]));

  assert.equal(await project.run(`python3 -c '${PRINT_FIRST_WRITE}'`), 0, project.text());
  assert.match(project.text(), /^b'n1 is process .*\\n'$/m);
});

Deno.test({
  name: "the host and its tests in Python have no type error",
  // The language server keeps timers running.
  sanitizeOps: false,
  sanitizeResources: false,
  async fn() {
    await using project = await openProject(readSolutions(LANGUAGES[1]));
    const sources = new Map(
      (await listProject(project.cwd)).filter((path) =>
        /(?:(?:host|tests)\/.*|api)\.py$/.test(path)
      )
        .map((path) => [path.slice(project.cwd.length + 1), Deno.readTextFileSync(path)]),
    );
    const script = new Function(`return ${await readPyrightScript(".")}`)();
    const pyright = await Pyright.start(script, [...sources.keys()], "3.11");
    for (const [path, source] of sources) pyright.write(path, source);

    assert.ok(sources.has("host/__main__.py") && sources.has("tests/__main__.py"));
    for (const [path, source] of sources) {
      assert.deepEqual(await diagnose(pyright, path, source), [], path);
    }
  },
});
