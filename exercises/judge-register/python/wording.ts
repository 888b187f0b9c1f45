import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["| `event.kind` |", "| `event` |"],
    ["other fields", "fields"],
    [
      '| `"call"`     | a client sends a command         | `node`, `id`, `op`, and the new `value` of a write     |',
      "| `Read`, `Write` | a call: a client sends a command | `node`, `id`, and the new `value` of a write |",
    ],
    ['`"answer"`', "`Answer`"],
    ['`op` is `"read"` or `"write"`. ', ""],
  ],
  hints: [["`Infinity`", '`float("inf")`']],
} satisfies Wording;
