export * from "../world/guest.ts";
export {
  /** @deprecated Use `GuestExceptionError`. */
  GuestExceptionError as GuestThrew,
  /** @deprecated Use `LimitExceededError`. */
  LimitExceededError as RanOut,
} from "../world/guest.ts";
