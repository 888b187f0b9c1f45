import assert from "node:assert/strict";
import { getLanguage } from "@/languages/languages.ts";
import { readExerciseTexts } from "../build/content/read_exercise_texts.ts";
import { checkTranslatedHints } from "./check_translation.ts";

const TS_BLOCK = "```ts\nthis.sendAll(null);\n```";
const PYTHON_BLOCK = "```python\nself.send_all(null)\n```";

/** Writes an exercise with these files. Returns its hints in each language, and their errors. */
async function readHints(
  texts: Readonly<Record<string, string>>,
): Promise<Record<"typescript" | "python" | "complaints", readonly string[]>> {
  const root = await Deno.makeTempDir();
  const files = new Map(Object.entries(texts).map(([name, text]) => [`exercises/a/${name}`, text]));
  try {
    await Deno.mkdir(`${root}/exercises/a/python`, { recursive: true });
    for (const [path, text] of files) await Deno.writeTextFile(`${root}/${path}`, text);
    const folders = { slug: "a", language: "python", files, mutants: {} } as const;
    return {
      typescript: (await readExerciseTexts(root, "a", getLanguage("typescript"))).hints,
      python: (await readExerciseTexts(root, "a", getLanguage("python"))).hints,
      complaints: await checkTranslatedHints(root, folders),
    };
  } finally {
    await Deno.remove(root, { recursive: true });
  }
}

Deno.test("one hints.md gives each language its own code, names and wording", async () => {
  const hints = await readHints({
    "hints.md": [
      "`onStart` calls `loadAll`.",
      "Use `a ?? 0`.",
      `\`sendAll\`:\n\n${TS_BLOCK}\n\n${PYTHON_BLOCK}\n\nDone.`,
    ].join("\n\n---\n\n"),
    "python/api.py": "def on_start(): ...",
    "python/starter.py": "def load_all(): ...",
    "python/wording.ts": 'export default { hints: [["a ?? 0", "a or 0"]] };',
  });

  assert.deepEqual(hints, {
    typescript: [
      "`onStart` calls `loadAll`.",
      "Use `a ?? 0`.",
      `\`sendAll\`:\n\n${TS_BLOCK}\n\nDone.`,
    ],
    python: [
      "`on_start` calls `load_all`.",
      "Use `a or 0`.",
      `\`send_all\`:\n\n${PYTHON_BLOCK}\n\nDone.`,
    ],
    complaints: [],
  });
});

Deno.test("a hint with code in only one language is reported, also inside a list", async () => {
  const inList = `- First:\n\n${TS_BLOCK.replace(/^/gm, "  ")}`;

  const { complaints } = await readHints({
    "hints.md": [PYTHON_BLOCK, inList, "Use `this`.\n\n```text\nfor both\n```"].join("\n---\n"),
    // The search text also occurs in the block that lacks a partner.
    "python/wording.ts": 'export default { hints: [["this", "self"]] };',
  });

  assert.deepEqual(complaints, [
    "exercises/a/hints.md: hint 1 has code without a TypeScript version: put a block next to it",
    "exercises/a/hints.md: hint 2 has code without a Python version: put a block next to it",
  ]);
});

Deno.test("an edit that does not apply to the hints names both files", async () => {
  const wording = 'export default { hints: [["Two", "2"]] };';

  await assert.rejects(
    readHints({ "hints.md": "One.", "python/wording.ts": wording }),
    /python\/wording\.ts: in hints\.md, "Two" does not occur/,
  );
});

Deno.test("an exercise with a python/hints.md keeps it as it is, and needs all hints there", async () => {
  const original = { "hints.md": `One.\n---\nTwo.\n---\n${TS_BLOCK}` };

  const whole = await readHints({ ...original, "python/hints.md": "A Map.\n---\nB.\n---\nC." });
  const short = await readHints({ ...original, "python/hints.md": "A." });

  assert.deepEqual(whole, {
    typescript: ["One.", "Two.", TS_BLOCK],
    python: ["A Map.", "B.", "C."],
    complaints: [],
  });
  assert.match(short.complaints.join(), /^exercises\/a\/python\/hints\.md: write 3 hints/);
});
