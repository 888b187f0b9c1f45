import { equal } from "node:assert/strict";
import { readKnownAs } from "./parse_stages.ts";

Deno.test("readKnownAs() joins several comments as sentences", () => {
  const read = (...texts: string[]) =>
    readKnownAs(texts.map((text) => `<!-- known as: ${text} -->`).join("\n"));

  equal(read("A **snapshot**.", "It marks; it counts."), "A **snapshot**. It marks; it counts.");
  equal(read("A **snapshot**", "", "**Marks.**", "A cut"), "A **snapshot**. **Marks.** A cut");
  equal(read(), undefined);
});
