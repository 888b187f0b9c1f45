export * from "../counterexamples/shrink.ts";
export {
  /** @deprecated Use `SHRINK_WORK_MAX`. */
  SHRINK_WORK_MAX as SHRINK_STEPS_MAX,
  /** @deprecated Use `ShrunkRun`. */
  type ShrunkRun as Shrunk,
} from "../counterexamples/shrink.ts";
