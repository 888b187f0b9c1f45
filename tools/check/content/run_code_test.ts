/** Runs every code block of the chapter, and compares its output with the comments. */
import assert from "node:assert/strict";
import { transform } from "sucrase";
import { callGuest } from "@/engine/world/guest.ts";
import { listFiles } from "@/files/hash_files.ts";
import { locateImage } from "@/languages/images.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { openPython } from "@/languages/python/runtime/open_python.ts";

const TYPESCRIPT_BLOCK = /^```ts\n([\s\S]*?)^```$/gm;
const PYTHON_BLOCK = /^```python\n([\s\S]*?)^```$/gm;
/** A line that prints, and a comment with the output. An explanation may follow after a colon. */
const PRINTED = /^\s*(?:console\.log\(.*\);(?: \/\/ (.*))?|print\(.*?\)(?: {2}# (.*))?)$/gm;

/** Returns the printed lines. */
function runTypeScript(source: string): string[] {
  const { code } = transform(source, { transforms: ["typescript"] });
  const printed: string[] = [];
  const log = (...values: unknown[]) => printed.push(values.join(" "));
  new Function("console", code)({ log });
  return printed;
}

/** Returns the lines that each block prints. Each becomes a function, so one interpreter runs all. */
async function runPython(blocks: readonly string[]): Promise<string[][]> {
  const functions = blocks.map((block, index) =>
    `def block_${index}():\n${block.replace(/\bglobal /g, "nonlocal ").replace(/^/gm, "    ")}\n`
  );
  const names = blocks.map((_, index) => `block_${index}`);
  const source = `${functions.join("")}def run(index):\n    [${names}][index]()\n`;
  const api = "from typing import Protocol\n" +
    "class Program(Protocol):\n    def run(self, index: int) -> None: ...\n";
  const printed = blocks.map((): string[] => []);
  let current = 0;
  const guest = openPython(await Deno.readFile(await locateImage(".", PYTHON)))(
    { source, api, exports: { run: "function" } },
    { onLog: (line) => printed[current].push(String(line)) },
  );
  const run = guest.instantiate().run as (index: number) => void;
  for (; current < blocks.length; current++) callGuest(guest, () => run(current));
  return printed;
}

function assertPrintsComments(source: string, printed: readonly string[]): void {
  const expected = [...source.matchAll(PRINTED)].map(([, one, other]) => one ?? other ?? "");
  assert.equal(printed.length, expected.length, `each line prints once, in:\n${source}`);
  printed.forEach((text, index) => {
    const comment = expected[index];
    assert.ok(comment === text || comment.startsWith(`${text}: `), `${text} is not ${comment}`);
  });
}

const paths = (await listFiles(".", ["content"])).filter((path) => path.endsWith(".mdx"));
const texts = await Promise.all(paths.map((path) => Deno.readTextFile(path)));
const listBlocks = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(([, source]) => source);

for (const [index, path] of paths.entries()) {
  const blocks = listBlocks(texts[index], TYPESCRIPT_BLOCK);
  if (blocks.length === 0) continue;
  Deno.test(`the code in ${path} prints what its comments say, and has a Python version`, () => {
    for (const source of blocks) {
      assertPrintsComments(source, runTypeScript(source));
      assert.ok(texts[index].includes(source + "```\n\n```python\n"), "add a block in Python");
    }
  });
}

Deno.test("the chapter's code in Python prints what its comments say", async () => {
  const blocks = texts.flatMap((text) => listBlocks(text, PYTHON_BLOCK));

  const printed = await runPython(blocks);

  blocks.forEach((source, index) => assertPrintsComments(source, printed[index]));
});
