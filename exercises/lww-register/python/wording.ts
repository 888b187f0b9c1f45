import type { Wording } from "@/lib/wording.ts";

export default {
  task: [
    ["new LWWRegister", "LWWRegister"],
  ],
} satisfies Wording;
