import type { Wording } from "@/engine/mod.ts";

export default {
  task: [
    ["new LWWRegister", "LWWRegister"],
  ],
} satisfies Wording;
