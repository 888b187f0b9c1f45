import { deepEqual } from "node:assert/strict";
import { formatOperations } from "./format_operations.ts";

Deno.test("formatOperations() draws a bar for each operation, in the lane of its client", () => {
  const text = formatOperations([
    { node: "n10", label: "wrote 1", calledStep: 1, answeredStep: 4, retryStep: 3 },
    { node: "n2", label: "wrote 2", calledStep: 4 },
    { node: "n2", label: "read 0", calledStep: 90, answeredStep: 90, isCulprit: true },
  ], { hasColor: false });

  deepEqual(text.split("\n"), [
    "  client of n2           [...............>  wrote 2 (no answer)",
    "                                 [===]      read 0 <- impossible answer",
    "  client of n10  [---o-------]              wrote 1 (o: sent again)",
  ]);
});
