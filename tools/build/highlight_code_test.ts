import assert from "node:assert/strict";
import { createMarkdownConverter } from "./content/markdown.ts";

Deno.test("code gets the same colors on a slow machine", async () => {
  const { convertBlocks } = createMarkdownConverter({ sources: [], prefix: "", plugins: [] });
  const { now } = Date;
  let nowMs = 0;
  Date.now = () => nowMs += 1_000;
  try {
    assert.match(await convertBlocks('```python\nprint("one", 2)\n```'), /token-constant">2</);
  } finally {
    Date.now = now;
  }
});
