// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  grant_names_its_duration: {
    why: "The grant is a subclass with a further field, and the storage answers late reads.",
    edits: [
      [
        "class LockService:",
        `@dataclass(frozen=True)
class TimedGrant(Granted):
    duration_ms: int = LEASE_MS


class LockService:`,
      ],
      ["Granted(self.lease.token)", "TimedGrant(self.lease.token)"],
      [
        "if request.token < self.token:",
        "if request.token < self.token and isinstance(request, Write):",
      ],
      ["self.token = request.token", "self.token = max(self.token, request.token)"],
    ],
  },
} satisfies Variants;
