import type { Wording } from "@/engine/mod.ts";
import { PYTHON_REPLICATION_HINTS } from "@/engine/raft/mod.ts";

export default {
  task: [
    ["`{ ok: false }`", "`Reply(ok=False)`"],
    ["{ ok: true }", "Reply(ok=True)"],
    ["`{ term, command }`", "`Entry(term, command)`"],
    [" If yours is `readonly`, keep a copy instead.", ""],
    ["Cast it to", "Import"],
    ["`Command` first", "`Reply` from `api`"],
    [
      "<!-- checks: elections-use-log -->",
      `To add a field, import \`dataclass\` from \`dataclasses\`, and use a subclass for all your replies:

\`\`\`python
@dataclass(frozen=True)
class Appended(AppendEntriesReply):
    match_index: int = 0
\`\`\`

<!-- checks: elections-use-log -->`,
    ],
    ["a successful reply", "a successful `Appended`"],
    ["`lastIndex()`", "`last_index()`"],
  ],
  checkHints: PYTHON_REPLICATION_HINTS,
} satisfies Wording;
