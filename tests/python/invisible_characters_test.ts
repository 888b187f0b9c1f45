/** An invisible character in a program is named, in both languages, wherever it does harm. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import {
  listInvisibleCharacters,
  PYTHON_INVISIBLES,
  TYPESCRIPT_INVISIBLES,
} from "@/languages/invisible_characters.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { loadPython } from "./load_python.ts";

/** In each program, @ stands for the character, and is in line 2. */
const LANGUAGES = {
  TypeScript: {
    load: (source: string) => createGuest(source, {}).instantiate(),
    syntax: TYPESCRIPT_INVISIBLES,
    mistakes: [
      "\nlet a = @{};",
      "let ab = 1;\nlet c = a@b;",
      "// it's\r\n@let a = '';",
      "\nlet a = 1;@",
    ],
    nested: "\nlet a = `${@1}`;",
    legal: ["let a = \"@\", b = '\\'@'; // @\n/* @\n@ */ let c = `\n@${a ? `@` : 1}@`, d = /\"@/;"],
    persian: "let می\u200cخواهم = 1;",
  },
  Python: {
    load: (source: string) => loadPython(source, {}).instantiate(),
    syntax: PYTHON_INVISIBLES,
    mistakes: ["\na = @{}", "ab = 1\nc = a@b", "# it's\r\n@a = ''", "\na = 1@"],
    nested: '\na = f"{@1}"',
    legal: ['a = "@"; b = \'\\\'@\'  # @\nc = """\n"@"""', '\ufeffa = f"{"@❤\ufe0f"}"'],
    persian: "می\u200cخواهم = 1",
  },
};

const CHARACTERS = {
  "\u200b": "U+200B (zero-width space)",
  "\u200d": "U+200D (zero-width joiner)",
  "\u00ad": "U+00AD (soft hyphen)",
  "\u202e": "U+202E (right-to-left override)",
  "\u2066": "U+2066 (direction control)",
  "\u3164": "U+3164 (Hangul filler)",
  "\ufe0f": "U+FE0F (variation selector)",
  "\x1b": "U+001B (control character)",
  "\u{e0041}": "U+E0041 (formatting character)",
};

function assertNames(load: () => unknown, name: string): void {
  assert.throws(load, ({ message }: Error) => {
    assert.match(message, /^Line 2, column \d+: /);
    assert.ok(message.includes(name), message);
    return true;
  });
}

for (
  const [title, { load, syntax, mistakes, nested, legal, persian }] of Object.entries(LANGUAGES)
) {
  Deno.test(`${title} names an invisible character in code, with its line`, () => {
    for (const [character, name] of Object.entries(CHARACTERS)) {
      for (const mistake of mistakes) {
        assertNames(() => load(mistake.replace("@", character)), name);
      }
    }
    assertNames(() => load(nested.replace("@", "\u200b")), "U+200B");
  });

  Deno.test(`${title} allows invisible characters in strings, comments and Persian names`, () => {
    for (const character of Object.keys(CHARACTERS)) {
      const source = legal[0].replaceAll("@", character);
      load(source);
      assert.deepEqual(listInvisibleCharacters(source, syntax), []);
    }
    for (const source of [...legal, persian]) load(source.replaceAll("@", "\u200b"));
  });

  Deno.test(`${title} does not blame a comment's invisible character for another mistake`, () => {
    const source = `${legal[0].replaceAll("@", "\u200b")}\n)`;

    assert.throws(() => load(source), ({ message }: Error) => !message.includes("invisible"));
  });
}

Deno.test("a no-break space is white space in TypeScript, and is named in Python", () => {
  LANGUAGES.TypeScript.load("let\u00a0a = 1;");

  assertNames(() => LANGUAGES.Python.load("\na =\u00a01"), "U+00A0 (no-break space). Replace it");
});

Deno.test("a keycap emoji in a nested literal is legal", () => {
  LANGUAGES.TypeScript.load("let a = `${[1].map((x) => { return `1\ufe0f\u20e3 ${x}`; })}`;");
  LANGUAGES.Python.load('a = f"{"1\ufe0f\u20e3" if True else ""}"');
});
