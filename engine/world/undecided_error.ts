/**
 * Thrown by a monitor's `finish` if it gives up on a run. The check can then still fail in another
 * run, but no longer pass. The message is for the learner.
 */
export class UndecidedError extends Error {
  override name = "UndecidedError";
}
