import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["(from, ", "(sender, "],
    ["`get`, `put` and `add`", "`Get`, `Put` and `Add`"],
    ['`{ number: 3, owners: ["n2", "n4"] }`', '`Config(number=3, owners=["n2", "n4"])`'],
    [
      'appends an entry with the configuration, such as `{ op: "config", config }`',
      "appends the configuration",
    ],
    ["A `get` returns", "A `Get` returns"],
    ["answer a `get`", "answer a `Get`"],
    ["A `get` begins", "A `Get` begins"],
    [
      'a message `Handover` as `{ op: "handover", number, shard, from, to, data }`',
      "a dataclass `Handover(number, shard, sender, to, data)`",
    ],
    ["`from` and `to`", "`sender` and `to`"],
    ["Your fields", "Your attributes"],
  ],
  hints: [["In the constructor", "In `__init__`"]],
} satisfies Wording;
