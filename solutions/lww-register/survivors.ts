// hidden: truthlab-hidden-7f3a
import type { Survivors } from "@/engine/mod.ts";

export default [
  {
    why: "Either order of the writers breaks ties, since all replicas use the same one.",
    mutants: ["LWWRegister.merge: <= in state.writer > writer"],
  },
  {
    why: "Two states with the same time and the same writer hold the same write.",
    mutants: ["LWWRegister.merge: >= in state.writer > writer"],
  },
  {
    why: "The README lets a timestamp be up to 20 ms above the largest one seen, or above 0.",
    mutants: ["LWWRegister: 1 for 0 in time: 0", "LWWRegister.write: 2 for 1 in written.time + 1"],
  },
] satisfies Survivors;
