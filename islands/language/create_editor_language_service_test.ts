import assert from "node:assert/strict";
import typescript from "typescript";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { readVariants } from "@/server/submissions/solutions/read_variants.ts";
import { readTypeScriptLibrary } from "@/tools/build/bundle_type_checker.ts";
import { createEditorLanguageService } from "./create_editor_language_service.ts";
import { SANDBOX_GLOBAL_TYPES } from "./globals.ts";
import { joinWrappedLines } from "./join_wrapped_lines.ts";

const library = await readTypeScriptLibrary(".");
const api = await Deno.readTextFile("exercises/raft-election/api.ts");
const language = createEditorLanguageService(typescript, {
  ...library,
  "/api.ts": api,
  "/globals.d.ts": SANDBOX_GLOBAL_TYPES,
});
const IMPORT = `import type { Context } from "./api.ts";\n`;

function diagnose(source: string) {
  return language.answer({ kind: "diagnose", source });
}

function messages(source: string): string[] {
  return diagnose(source).map(({ message }) => message);
}

Deno.test("createEditorLanguageService() knows the exercise's types, and reports type errors", () => {
  const source = `${IMPORT}export const at = (context: Context): string => context.now();\n`;

  const [found, ...others] = diagnose(source);

  assert.deepEqual(others, []);
  assert.equal(found.severity, "error");
  assert.match(found.message, /'number' is not assignable to type 'string'/);
  assert.equal(source.slice(found.from, found.to), "context.now()");
});

Deno.test("createEditorLanguageService() accepts plain JavaScript without annotations", () => {
  const source = `export class Counter {
  counts = {};
  seen;
  constructor(context) {
    this.context = context;
  }
  add({ id }, ...amounts) {
    const sums = [];
    sums.push(amounts.reduce((sum, amount) => sum + amount));
    this.counts[id] = this.seen = sums[0];
    this.context.save("counts", this.counts);
  }
}\n`;

  assert.deepEqual(messages(source), []);
  assert.deepEqual(messages(source.replace("this.seen =", "this.saw =")), [
    "Property 'saw' does not exist on type 'Counter'.",
  ]);
});

Deno.test("createEditorLanguageService() reports one error if a brace is missing", async () => {
  const starter = await Deno.readTextFile("exercises/raft-election/starter.ts");
  const brokenStarter = starter.replace(/(onTimer\(.*)\{/, "$1");
  assert.notEqual(brokenStarter, starter);

  const [found, ...others] = diagnose(brokenStarter);

  assert.deepEqual(others, []);
  assert.match(brokenStarter.slice(0, found.from), /onTimer\(name: string\): void\s+if \(name $/);
});

Deno.test("createEditorLanguageService() explains an error about the unknown type of a loaded value", () => {
  const diagnoseBody = (body: string) =>
    messages(`${IMPORT}export function load(context: Context, state: { term: number }) {
  ${body}
}\n`);

  const [message, ...others] = diagnoseBody(`state.term = context.load("term") ?? 0;`);
  assert.deepEqual(others, []);
  const cast = `(context.load("term") as number | undefined)`;
  assert.equal(
    message,
    "Type '{}' is not assignable to type 'number'.\n" +
      `TypeScript cannot know what context.load("term") returns. Add the type, such as ${cast}.`,
  );
  assert.deepEqual(diagnoseBody(`state.term = ${cast} ?? 0;`), []);
  assert.match(
    diagnoseBody(`state.term = context.load("term") + 1;`)[0],
    /'unknown'\.\nTypeScript cannot know/,
  );
  assert.deepEqual(diagnoseBody(`context.load("term"); state.term = "1";`), [
    "Type 'string' is not assignable to type 'number'.",
  ]);
});

Deno.test("createEditorLanguageService() reports no errors for anything that a program may use", () => {
  const source = `${IMPORT}export function use(context: Context): unknown {
  if (context.peers.length === 0) console.log("silent", structuredClone([1]));
  const map = new Map([[1, 2n]]);
  return [Math.floor(context.random()), ...map.keys()].toSorted();
}\n`;

  assert.deepEqual(diagnose(source), []);
});

Deno.test("createEditorLanguageService() rejects globals of browsers and of Deno", () => {
  assert.match(messages(`export const got = fetch("/");\n`)[0], /Cannot find name 'fetch'/);
  assert.match(messages(`export const page = document;\n`)[0], /Cannot find name 'document'/);
  assert.match(messages(`export const home = Deno;\n`)[0], /Cannot find name 'Deno'/);
});

Deno.test("createEditorLanguageService() rejects language features that the compartment lacks", () => {
  const source = "export const now = Date.now() + Math.random() + performance.now();\n" +
    "export const p = Promise;\n";

  const found = diagnose(source);

  assert.deepEqual(found.map(({ from, to }) => source.slice(from, to)), [
    "Promise",
  ]);
  assert.match(found[0].message, /Promise is not available here/);
});

Deno.test("createEditorLanguageService() says what to write instead of timers and async", () => {
  const [async, timer] = messages("export async function wait() { setTimeout(); }\n");

  assert.match(async, /^async is not available here\.\n.*this\.context\.send/s);
  assert.match(timer, /^Cannot find name 'setTimeout'\.\n.*this\.context\.setTimer/s);
});

Deno.test("createEditorLanguageService() warns about return values of handlers, and about misspelled handlers", () => {
  const source = `export class RaftNode {
  onMessage(from: string) {
    const reply = { type: "x" };
    const names = [1].map((n) => { return { n }; });
    if (from === "n1") return reply;
    if (from === "n2") return this.leave();
    return { type: "y", names };
  }
  on_timer() {}
  leave() { return { a: 1 }; }
}\n`;

  const found = diagnose(source).filter(({ severity }) => severity === "warning");

  assert.deepEqual(found.map(({ from, to, message }) => [source.slice(from, to), message]), [
    [
      "reply",
      "The return value of onMessage is ignored. To answer, call the context's send().",
    ],
    [
      '{ type: "y", names }',
      "The return value of onMessage is ignored. To answer, call the context's send().",
    ],
    ["on_timer", "The simulator never calls on_timer. Did you mean onTimer?"],
  ]);
});

Deno.test("createEditorLanguageService() lets a program choose any names for its own declarations", () => {
  const source = `class Proxy {}
export type Later = Promise<number>;
export const own = { Promise: 1, at: new Proxy() };
export const read = own.Promise;\n`;

  assert.deepEqual(diagnose(source), []);
});

Deno.test("createEditorLanguageService() completes members, with their documentation", () => {
  const source = `${IMPORT}export function use(context: Context) {\n  context.s\n}\n`;
  const offset = source.indexOf("context.s\n") + "context.s".length;

  const names = language.answer({ kind: "complete", source, offset }).map(({ name }) => name);
  const about = language.answer({ kind: "describe", source, offset, name: "setTimer" });

  assert.ok(names.includes("setTimer") && names.includes("send"));
  assert.match(about!.signature, /setTimer\(name: string, delayMs: number\): void/);
  assert.match(about!.documentation, /Calls `onTimer\(name\)`/);
  assert.doesNotMatch(about!.documentation, /\w\n\w/, "lines of a paragraph are joined");
});

Deno.test("createEditorLanguageService() does not suggest unavailable globals", () => {
  const source = "export const it = \n";

  const names = language.answer({ kind: "complete", source, offset: source.length - 1 })
    .map(({ name }) => name);

  assert.ok(names.includes("Map") && names.includes("structuredClone"));
  for (const name of ["Promise", "Proxy", "eval"]) assert.ok(!names.includes(name), name);
});

Deno.test("createEditorLanguageService() describes a name at the pointer", () => {
  const source = `${IMPORT}export const send = (context: Context) => context.send("n1", 1);\n`;

  const hovered = language.answer({
    kind: "hover",
    source,
    offset: source.lastIndexOf("context.send") + "context.s".length,
  })!;

  assert.equal(source.slice(hovered.from, hovered.to), "send");
  assert.match(hovered.signature, /Context\.send<.*>\(to: NodeId, message: .*\): void/);
  assert.match(hovered.documentation, /^Sends a message/);
});

for (const slug of await listExerciseSlugs(".")) {
  Deno.test(`createEditorLanguageService() reports no errors in ${slug}'s starter and correct programs`, async () => {
    const types = { "/api.ts": await Deno.readTextFile(`exercises/${slug}/api.ts`) };
    const exerciseLanguage = createEditorLanguageService(typescript, {
      ...library,
      ...types,
      "/globals.d.ts": SANDBOX_GLOBAL_TYPES,
    });

    for (const [path, source] of await readAcceptedPrograms(slug)) {
      const found = exerciseLanguage.answer({ kind: "diagnose", source });

      assert.deepEqual(found.filter(({ severity }) => severity !== "hint"), [], path);
    }
  });
}

/** Returns the texts of programs without type errors, by path. */
async function readAcceptedPrograms(slug: string): Promise<Map<string, string>> {
  const texts = new Map(await readVariants(Deno.cwd(), slug));
  for (const path of [`exercises/${slug}/starter.ts`, `solutions/${slug}/solution.ts`]) {
    texts.set(path, await Deno.readTextFile(path));
  }
  return texts;
}

/** Removes the marker ¦ from a program, and returns the program with the marker's offset. */
function removeMarker(marked: string) {
  return { source: marked.replace("¦", ""), offset: marked.indexOf("¦") };
}

Deno.test("createEditorLanguageService() completes a message with its types, and then with its fields", () => {
  const complete = (message: string) => {
    const marked = `${IMPORT}export const go = (on: Context) => on.send("n2", ${message});\n`;
    return language.answer({ kind: "complete", ...removeMarker(marked) }).map(({ name }) => name);
  };

  const types = ["RequestVote", "RequestVoteReply", "AppendEntries", "AppendEntriesReply"];
  assert.deepEqual(complete(`{ type: "App¦" }`), types);
  assert.deepEqual(complete(`{ type: "RequestVote¦" }`), types);
  assert.deepEqual(complete(`{ type: "RequestVoteReply", ¦ }`), ["term", "voteGranted"]);
});

Deno.test("createEditorLanguageService() finds definitions only in the program and in api.ts", () => {
  const define = (marked: string) => language.answer({ kind: "define", ...removeMarker(marked) });

  const own = define("const term = 1;\nexport const next = te¦rm + 1;\n");
  assert.deepEqual(own, { isInApi: false, from: 6, to: 10 });
  const foreign = define(`${IMPORT}export const use = (context: Cont¦ext) => context;\n`)!;
  assert.equal(foreign.isInApi, true);
  assert.equal(api.slice(foreign.from, foreign.to), "Context");
  assert.equal(define("export const set = new S¦et();\n"), null);
});

Deno.test("createEditorLanguageService() lists all uses of a name in the program, including shorthand properties", () => {
  const rename = ({ source, offset }: ReturnType<typeof removeMarker>) => {
    const uses = language.answer({ kind: "rename", source, offset });
    return uses.toReversed().reduce(
      (text, { from, to, prefix, suffix }) =>
        `${text.slice(0, from)}${prefix}age${suffix}${text.slice(to)}`,
      source,
    );
  };

  const own = removeMarker("const te¦rm = 1;\nexport const state = { term };\n");
  assert.equal(rename(own), "const age = 1;\nexport const state = { term: age };\n");
  const foreign = removeMarker(
    `${IMPORT}export const at = (context: Context) => context.n¦ow();\n`,
  );
  assert.equal(rename(foreign), foreign.source);
});

Deno.test("joinWrappedLines() joins the lines of a paragraph, and keeps paragraphs and lists", () => {
  assert.equal(
    joinWrappedLines("Writes a value\nto disk.\n\nIt survives:\n- a crash\n- a power\n  failure"),
    "Writes a value to disk.\n\nIt survives:\n- a crash\n- a power\n  failure",
  );
});
