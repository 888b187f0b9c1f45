import assert from "node:assert/strict";
import { listFiles } from "@/files/hash_files.ts";
import { findLanguageOfFile } from "@/languages/languages.ts";
import { detectOtherLanguage } from "./detect_other_language.ts";
import { readProgram } from "./read_program.ts";

const PYTHON = "class Counter:\n    def value(self):\n        return 0\n";
const TYPESCRIPT = "export class Counter {\n  value() {\n    return 0;\n  }\n}\n";

async function read(name: string, content: string | Uint8Array): Promise<string> {
  const folder = await Deno.makeTempDir();
  try {
    await Deno.writeFile(
      `${folder}/${name}`,
      typeof content === "string" ? new TextEncoder().encode(content) : content,
    );
    return await readProgram(`${folder}/${name}`);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}

Deno.test("a file whose ending chooses the wrong language is refused, with its right name", async () => {
  for (const name of ["program.py.txt", "program.ts", "program", "program.TXT"]) {
    await assert.rejects(read(name, `\uFEFF${PYTHON.replaceAll("\n", "\r\n")}`), {
      name: "RequestError",
      message: /looks like Python, .* counts as TypeScript\. Rename it to program\.py,/,
    });
  }
  await assert.rejects(read("v1.2.py", TYPESCRIPT), /looks like TypeScript.* to v1\.2\.ts,/);
  assert.equal(await read("program.txt", TYPESCRIPT), TYPESCRIPT);
  assert.equal(await read("PROGRAM.PY", PYTHON), PYTHON);
});

Deno.test("a valid program may quote any amount of the other language", () => {
  const [python, typescript] = [PYTHON.repeat(5), TYPESCRIPT.repeat(5)];
  const programs = {
    typescript: [`/*\n${python}*/`, `String(\`\n${python}\`)`, `"\\\ndef a(\\\ndef b("`],
    python: [
      `"""\n${typescript}"""`,
      `'''\n${typescript}'''`,
      `"\\\nexport class A\\\nexport class B"`,
      "# \u2028export class A {\u2028export class B {",
      "export = const = interface = 4\nexport in {1}\nconst is 4\nx = (4\n// 2)",
    ],
  };

  for (const name of ["typescript", "python"] as const) {
    for (const source of programs[name]) assert.equal(detectOtherLanguage(source, name), undefined);
  }
});

Deno.test("a stray line of the other language is left to the compiler", () => {
  assert.equal(detectOtherLanguage(`# a comment\n${TYPESCRIPT}`, "typescript"), undefined);
  assert.equal(detectOtherLanguage(`${PYTHON}const a = 1\n`, "python"), undefined);
});

Deno.test("every starter, solution and variant is recognized under the other ending", async () => {
  const paths = (await listFiles(".", ["exercises", "solutions"]))
    .filter((path) => /\/(?:starter|solution|variants\/\w+)\.(?:py|ts)$/.test(path));
  assert.ok(paths.length > 100);

  for (const path of paths) {
    const source = await Deno.readTextFile(path);
    const { name } = findLanguageOfFile(path);
    const other = name === "python" ? "typescript" : "python";
    assert.equal(detectOtherLanguage(source, name), undefined, path);
    assert.equal(detectOtherLanguage(source, other)?.name, name, path);
  }
});

Deno.test("a file that is too large to read is refused with its size", async () => {
  const file = await Deno.makeTempFile();
  try {
    await Deno.truncate(file, 2 ** 32);

    await assert.rejects(readProgram(file), { name: "RequestError", message: /4194304 KiB/ });
  } finally {
    await Deno.remove(file);
  }
});
