// hidden: truthlab-hidden-7f3a
import type { Mutants } from "@/engine/mod.ts";

export default {
  token_is_not_saved: {
    fails: "larger-tokens",
    why: "After a crash, the tokens start at 1 again.",
    edits: [[`        self.context.save("lease", lease)\n`, ""]],
  },
  storage_ignores_tokens: {
    fails: "fenced",
    why: "The storage carries out every write, whatever its token.",
    edits: [["if request.token < self.token:", "if False:"]],
  },
  lease_never_ends: {
    fails: "added",
    why: "The lease has no time limit, so a worker that crashes keeps the lock forever.",
    edits: [[
      `name: str) -> None:
        self.end()`,
      `name: str) -> None:
        pass`,
    ]],
  },
  expects_a_token_in_each_request: {
    fails: "no-exception",
    why: "The lock service reads the token of every request, but an Acquire has none.",
    edits: [["isinstance(request, Release)", "request.token"]],
  },
} satisfies Mutants;
