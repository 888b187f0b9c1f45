export * from "../world/fault_profile.ts";
export {
  /** @deprecated Use `FaultProfile`. */
  type FaultProfile as Faults,
  /** @deprecated Use `NO_FAULTS`. */
  NO_FAULTS as CALM,
} from "../world/fault_profile.ts";
