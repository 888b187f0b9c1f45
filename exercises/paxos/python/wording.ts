import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["`onMessage(from, message)`", "`on_message(sender, message)`"],
    ["`Number.MAX_SAFE_INTEGER`", "`2**53 - 1`"],
    ["`Math.ceil(promised / count)`", "`(promised + count - 1) // count`"],
  ],
} satisfies Wording;
