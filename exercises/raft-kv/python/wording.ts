import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["`onMessage(from, message)`", "`on_message(sender, message)`"],
    [
      '`{ id, op: "get", key }`, `{ id, op: "put", key, value }` or',
      "`Get(id, key)`, `Put(id, key, value)` or",
    ],
    ['`{ id, op: "add", key, amount }`', "`Add(id, key, amount)`"],
    ["A `get` returns", "A `Get` returns"],
    ["retries a `get`", "retries a `Get`"],
    ["A `get` begins", "A `Get` begins"],
  ],
  hints: [[
    "To start a read:",
    "Write a dataclass `Read` for the key and the nodes that have confirmed. To start a read:",
  ]],
} satisfies Wording;
