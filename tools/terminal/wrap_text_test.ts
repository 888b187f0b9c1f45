import assert from "node:assert/strict";
import { countLines, wrapText } from "./wrap_text.ts";

const SCREEN = { hasColor: false, columns: 10 };

Deno.test("wrapText() indents under its head, and loses nothing of a long word", () => {
  const text = wrapText("one two three 0123456789", SCREEN, { head: "1: " });

  assert.equal(text, "1: one two\n   three 0\n   1234567\n   89");
});

Deno.test("countLines() counts wide characters twice, and colors not at all", () => {
  assert.equal(countLines("选举选举😀!", SCREEN), 2);
  assert.equal(countLines("\x1b[31m0123456789\x1b[0m\n", SCREEN), 2);
});
