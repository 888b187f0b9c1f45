import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ['`{ number: 2, primary: "n3", backup: "n4" }`', '`View(number=2, primary="n3", backup="n4")`'],
    ["(from, ", "(sender, "],
    ["`Map`", "dict"],
    [
      '`{ id, op: "get", key }`, `{ id, op: "put", key, value }`',
      "`Get(id, key)`, `Put(id, key, value)`",
    ],
    ['`{ id, op: "append", key, value }`', "`Append(id, key, value)`"],
    ['`{ type: "State", view, index, values, answers }`', "`State(view, index, values, answers)`"],
    ['`{ type: "Ack", view, index }`', "`Ack(view, index)`"],
    ['`{ type: "Forward", view, index, command }`', "`Forward(view, index, command)`"],
    ["Declare two messages", "Declare two dataclasses"],
    ["each `put` or `append`", "each `Put` or `Append`"],
    ["A `get` changes", "A `Get` changes"],
    ["even a `get`", "even a `Get`"],
    ["a retried `get`", "a retried `Get`"],
  ],
} satisfies Wording;
