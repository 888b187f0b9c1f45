/** Learners debug with their own Python. Ruff checks the syntax of files, and this test the rest. */
import assert from "node:assert/strict";
import { listFiles } from "@/files/hash_files.ts";
import { ROOT } from "@/files/root.ts";
import { diagnose } from "@/islands/language/python/create_python_answerer.ts";
import { Pyright } from "@/islands/language/python/pyright.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { readPyrightScript } from "@/tools/build/bundle_type_checker.ts";
import { readExerciseFiles } from "@/tools/exercise/exercise_files.ts";

const script = await readPyrightScript(".");
const [oldest, newest] = await Promise.all(
  ["3.10", "3.14"].map((version) =>
    Pyright.start(new Function(`return ${script}`)(), ["program.py", "api.py"], version)
  ),
);

/** Returns the problems that only Python 3.10 has. A piece of a program has others in any version. */
async function listNewFeatures(source: string, api = ""): Promise<string[]> {
  const listProblems = async (pyright: Pyright) => {
    pyright.write("api.py", api);
    pyright.write("program.py", source);
    return (await diagnose(pyright, "program.py", source)).map(({ from, message }) =>
      `line ${source.slice(0, from).split("\n").length}: ${message.split("\n")[0]}`
    );
  };
  const problems = await listProblems(oldest);
  const commonProblems = problems.length === 0 ? [] : await listProblems(newest);
  return problems.filter((problem) => !commonProblems.includes(problem));
}

function listBlocks(markdown: string): string[] {
  return [...markdown.matchAll(/^( *)```python\n([^]*?)^ *```$/gm)]
    .map(([, indent, code]) => code.replace(new RegExp(`^${indent}`, "gm"), ""));
}

/** The language servers keep timers running. */
function test(name: string, fn: () => Promise<void>): void {
  Deno.test({ name, fn, sanitizeOps: false, sanitizeResources: false });
}

test("syntax, names and forward references that Python 3.10 lacks are found", async () => {
  const sources = [
    "type Id = str",
    "def first[T](items: list[T]) -> T: ...",
    "from typing import Self",
    "import enum\nclass Role(enum.StrEnum): ...",
    "class Node:\n    def copy(self) -> Node: ...",
  ];

  for (const source of sources) assert.notDeepEqual(await listNewFeatures(source), [], source);
  assert.deepEqual(await listNewFeatures("self.term += 1"), []);
});

test("all Python that learners get or paste works on Python 3.10", async () => {
  const pieces: [place: string, source: string, api?: string][] = [];
  for (const slug of await listExerciseSlugs(".")) {
    const files = await readExerciseFiles(ROOT, slug, "python");
    const solution = await Deno.readTextFile(`solutions/${slug}/python/solution.py`);
    for (const [name, text] of Object.entries({ ...files, "solution.py": solution })) {
      const sources = name.endsWith(".py") ? [text] : listBlocks(text);
      for (const source of sources) pieces.push([`${slug}, ${name}`, source, files["api.py"]]);
    }
  }
  for (const path of (await listFiles(".", ["content"])).filter((path) => path.endsWith(".mdx"))) {
    for (const source of listBlocks(await Deno.readTextFile(path))) pieces.push([path, source]);
  }

  const complaints: string[] = [];
  for (const [place, source, api] of pieces) {
    complaints.push(...(await listNewFeatures(source, api)).map((text) => `${place}, ${text}`));
  }

  assert.ok(pieces.some(([place]) => place.endsWith("hints.md")));
  assert.deepEqual(complaints, [], "see Python in docs/exercises.md");
});
