import assert from "node:assert/strict";
import { cleanText, escapeControlCharacters, toPrintableJson } from "./control_characters.ts";

const REAL_TEXTS = [
  "مرحبا بالعالم\u200f!",
  "שלום (1)\u200e",
  "می\u200cخواهم",
  "👩\u200d👩\u200d👧 ❤\ufe0f",
];

Deno.test("real text in any script stays as it is", () => {
  for (const text of [...REAL_TEXTS, "two\nlines"]) {
    assert.equal(cleanText(text), text);
    assert.equal(escapeControlCharacters(text), text);
  }
});

Deno.test("cleanText() drops direction controls, and shows where other controls were", () => {
  assert.equal(cleanText("a\u202eb\u2067c\u200fd\x1b\x9b\0\t\r\n"), "abcd���\t\r\n");
  assert.equal(cleanText("\u202bשלום\u202c"), "שלום");
});

Deno.test("escapeControlCharacters() leaves nothing that moves a cursor back", () => {
  assert.equal(escapeControlCharacters("a\u202e\u061c\x1b[2J\x9b\r\b\x7f\n"), "a��[2J����\n");
});

Deno.test("toPrintableJson() escapes controls, and keeps the meaning", () => {
  const value = { "\u202e": ["\x1b\x7f\x9b\u2066\u200f\n", "\\\x9b", ...REAL_TEXTS] };

  for (const json of [toPrintableJson(value), toPrintableJson(value, 2)]) {
    assert.deepEqual(JSON.parse(json), value);
    assert.doesNotMatch(json, /[^\P{Cc}\n]|\p{Bidi_Control}/u);
  }
});
