import assert from "node:assert/strict";
import { toJson } from "@/engine/world/to_json.ts";
import { formatData, formatDataBriefly, summarizeData } from "./format_trace_data.ts";

const WRITES = Array.from({ length: 100 }, (_, index) => [`key ${index}`, { value: index }]);

Deno.test("formatData() writes the values that JSON lacks as code", () => {
  assert.equal(
    formatData(toJson({ a: undefined, "b c": [NaN, "x"] })),
    '{a: undefined, "b c": [NaN, "x"]}',
  );
});

Deno.test("formatDataBriefly() keeps a number after a long list", () => {
  assert.match(
    formatDataBriefly({ writes: WRITES, number: 3 }),
    /^\{writes: \[…, .*99\}\]\], number: 3\}$/,
  );
});

Deno.test("summarizeData() gives true sizes, also of what the trace has cut", () => {
  const data = toJson({ list: WRITES, map: Object.fromEntries(WRITES), small: [1], number: 3 });
  assert.equal(
    summarizeData(data, undefined, 80),
    "{list: [100 items], map: {100 fields}, small: [1], number: 3}",
  );
});
