/** Uses `truthlab/engine` as its users do: from node_modules, with tsc, Node and Deno. */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import ts from "typescript";
import { ROOT } from "@/files/root.ts";
import { stopBundler } from "@/tools/build/bundle.ts";
import { readEngineGuide } from "@/tools/build/content/read_engine_guide.ts";
import { bundleEngine } from "@/tools/pack/bundle_engine.ts";

const GUIDE = await readEngineGuide(ROOT);

const TYPE_ERRORS = `import { check, type Context } from "truthlab/engine";
type Message = { type: "ask"; round: number } | { type: "tell" };
class Asker {
  round = 0;
  constructor(readonly context: Context<Message>) {}
  onMessage(_from: string, message: Message) {
    // @ts-expect-error
    this.context.send("a", { type: "asks", round: 1 });
    // @ts-expect-error
    this.context.send("a", { type: "ask", round: "1" });
    // @ts-expect-error
    message.round;
  }
}
class Narrow { onMessage(_from: string, _message: { type: "tell" }) {} }
class Sink { count = 0; onMessage() {} }
const nodes = { a: Asker, b: Sink };
check({ nodes, always: { p: ({ a, b }) => a.round === b.count }, faults: { losses: 1 } });
check({ nodes, eventually: { p: ({ a }) => a.round > 0 }, faults: { crashes: 1 } });
// @ts-expect-error
check({ nodes, always: { p: ({ a }) => a.round > 0 }, faults: { crashes: 1 } });
// @ts-expect-error
check({ nodes, always: { p: ({ b }) => b.round > 0 } });
// @ts-expect-error
check({ nodes, always: { p: ({ c }) => c !== undefined } });
// @ts-expect-error
check({ nodes, always: { p: () => true }, faults: { crash: 1 } });
// @ts-expect-error
check({ nodes: { a: Asker, b: Narrow }, always: { p: () => true } });
`;

/** A failure that needs a long run, so that every part of the shrinker is used. */
const LONG_RUN = `import { check } from "truthlab/engine";
class Counter {
  count = 0;
  constructor(context) { this.context = context; }
  onStart() { this.context.setTimer("tick", 10); }
  onTimer() { this.context.send(this.context.peers[0], "up"); this.onStart(); }
  onMessage() { this.count++; }
}
check({
  nodes: { a: Counter, b: Counter },
  always: { "below 40": ({ a }) => a.count < 40 },
  random: { runs: 5, steps: 400 },
});
`;

const SHARED_VOTE = `import { throws } from "node:assert";
import { check } from "truthlab/engine";
let vote;
class Voter {
  count = 0;
  constructor(context) { context.send("a", "vote?"); }
  onMessage(from) { vote ??= from; }
}
const options = { nodes: { a: Voter }, always: { anything: () => true }, random: { runs: 1 } };
throws(() => check(options), /a changes .vote./);
`;

/**
 * The guide's examples, each with the text below it. An example without a class continues the last
 * one that has classes, without its last statement. An example that is only a class replaces that
 * class in the previous example.
 */
const EXAMPLES: { source: string; output: string }[] = [];
let definitions = "";
for (
  const [, code, output = ""] of GUIDE.matchAll(
    /```ts\n(.*?)```(?:(?:(?!```|\n#).)*```text\n(.*?)\n```)?/gs,
  )
) {
  const [classStart] = code.match(/^class \w+ /) ?? [];
  if (classStart !== undefined) {
    const oldClass = new RegExp(`^${classStart}.*?^}\n`, "ms");
    EXAMPLES.push({ source: EXAMPLES.at(-1)!.source.replace(oldClass, code), output });
    continue;
  }
  const isComplete = /^class /m.test(code);
  if (isComplete) definitions = code.slice(0, code.search(/^(?:check|console\.log)\(/m));
  EXAMPLES.push({ source: isComplete ? code : definitions + code, output });
}

/** Returns a test file that prints the output or error of each example, as JSON. */
const createTestFile = (prelude: string) => `${prelude}
test("examples", async () => {
  const { log } = console;
  const outputs = [];
  for (const name of ${JSON.stringify([...EXAMPLES.keys(), "long"])}) {
    outputs.push("");
    console.log = (text) => outputs.splice(-1, 1, text);
    await import(\`./example_\${name}.js\`).catch((error) => console.log(error.message));
  }
  log("OUTPUTS", JSON.stringify(outputs));
});`;

let folder: string;
let program: ts.Program;

before(async () => {
  folder = await Deno.makeTempDir();
  const home = `${folder}/node_modules/truthlab`;
  await bundleEngine(ROOT, home);
  await stopBundler();
  await Deno.copyFile(`${ROOT}/package.json`, `${home}/package.json`);
  const files = {
    "package.json": '{ "type": "module", "dependencies": { "truthlab": "*" } }',
    "node_test.js": createTestFile('import { test } from "node:test";'),
    "deno_test.js": createTestFile("const { test } = Deno;"),
    "example_long.js": LONG_RUN,
    "type_errors.ts":
      `${TYPE_ERRORS}\ndeclare global { const console: { log(text: string): void } }`,
    ...Object.fromEntries(EXAMPLES.map(({ source }, index) => [`example_${index}.ts`, source])),
  };
  for (const [name, text] of Object.entries(files)) {
    await Deno.writeTextFile(`${folder}/${name}`, text);
  }
  program = ts.createProgram(
    Object.keys(files).filter((name) => name.endsWith(".ts")).map((name) => `${folder}/${name}`),
    { strict: true, module: ts.ModuleKind.NodeNext, lib: ["lib.es2022.d.ts"], types: [] },
  );
  program.emit();
});

after(() => Deno.remove(folder, { recursive: true }));

async function run(program: string, args: string[]): Promise<string> {
  const { success, stdout, stderr } = await new Deno.Command(program, { args, cwd: folder })
    .output();
  const text = new TextDecoder().decode(stdout);
  assert.ok(success, text + new TextDecoder().decode(stderr));
  return text;
}

function assertOutputs(text: string): void {
  const outputs: string[] = JSON.parse(/OUTPUTS (.*)/.exec(text)![1]);
  assert.match(outputs.pop()!, /^At step 80, "below 40" is false\./);
  assert.equal(EXAMPLES.length, GUIDE.split("```ts").length - 1);
  // The guide shortens the first link, and leaves out the others.
  const shorten = (output: string, index: number) =>
    index === 0 ? output.replace(/(?<=theatre#).+/, "…") : output.split("To step through")[0];
  assert.deepEqual(
    outputs.map(shorten).map((output) => output.trimEnd()),
    EXAMPLES.map(({ output }) => output),
  );
}

test("tsc accepts the guide's examples, and rejects wrong messages, fields and names", () => {
  const typeErrors = ts.getPreEmitDiagnostics(program).map(({ file, start, messageText }) =>
    `${file?.fileName}@${start}: ${ts.flattenDiagnosticMessageText(messageText, "\n")}`
  );
  assert.deepEqual(typeErrors, []);
});

test("every export has a doc comment", () => {
  const checker = program.getTypeChecker();
  const file = program.getSourceFiles().find(({ fileName }) => fileName.endsWith("/engine.d.ts"))!;
  const resolve = (name: ts.Symbol) =>
    name.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(name) : name;
  const undocumented = checker.getExportsOfModule(checker.getSymbolAtLocation(file)!)
    .filter((name) => resolve(name).getDocumentationComment(checker).length === 0);
  assert.deepEqual(undocumented.map(({ name }) => name), []);
});

test("the guide's examples print what it says inside node:test", async () => {
  assertOutputs(await run("node", ["node_test.js"]));
});

test("the guide's examples print what it says inside Deno.test", async () => {
  // Only importing the examples by a computed name needs the permission.
  assertOutputs(await run(Deno.execPath(), ["test", "--no-check", "-R=.", "deno_test.js"]));
});

test("check() refuses the same nodes on Node as on Deno", async () => {
  const names = ["watch_runtime_test", "outside_variables_test"];
  const paths = [
    ...names.map((name) => `engine/check/${name}`),
    "tests/support/check_in_both_modes",
  ];
  for (const path of paths) {
    const source = (await Deno.readTextFile(`${ROOT}/${path}.ts`))
      .replace(/"[^"]*mod\.ts"/, '"truthlab/engine"')
      .replace(/"@\/tests\/support\/(\w+)\.ts"/, '"./$1.js"');
    const code = ts.transpile(source, { target: ts.ScriptTarget.ESNext });
    await Deno.writeTextFile(`${folder}/${path.split("/").at(-1)}.js`, code);
  }
  for (const name of names) await run("node", [`${name}.js`]);
});

test("without permissions, check() still refuses a variable that a node's class writes to", async () => {
  await Deno.writeTextFile(`${folder}/vote.js`, SHARED_VOTE);
  await run(Deno.execPath(), ["run", "--no-prompt", "vote.js"]);
});

test("the package exports only the engine", async () => {
  const script = 'import("truthlab/dist/engine.js").catch(({ code }) => console.log(code))';
  assert.equal(await run("node", ["-e", script]), "ERR_PACKAGE_PATH_NOT_EXPORTED\n");
});
