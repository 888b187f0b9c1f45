// hidden: truthlab-hidden-7f3a
import type { Variants } from "@/engine/mod.ts";

export default {
  dict_messages: {
    why:
      "The coordinator's messages are dicts without a type, and the participant relies on the order of their keys.",
    edits: [
      ["ToParticipant(id, outcome)", `{"id": id, "outcome": outcome}`],
      ["message: ToParticipant", "message: dict"],
      ["id, outcome = message.id, message.outcome", "id, outcome = message.values()"],
    ],
  },
} satisfies Variants;
