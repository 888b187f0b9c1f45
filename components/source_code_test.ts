import assert from "node:assert/strict";
import { splitLines } from "./SourceCode.tsx";

Deno.test("splitLines() shows the characters that could end a comment unseen", () => {
  assert.deepEqual(splitLines("a\u2028b\r\nc\fd\n"), ["a\ufffdb", "c\ufffdd"]);
});
