import type { SourcePosition } from "@/engine/types.ts";
import { GuestError, LimitExceededError } from "@/engine/world/guest.ts";

/** The program cannot be loaded because of one place in its file. */
export class LoadError extends GuestError {
  constructor(message: string, readonly position: SourcePosition | undefined) {
    super(message);
  }
}

/** Creates the error for invalid or unsupported syntax. Its message begins with the position. */
export function createSyntaxError(position: Required<SourcePosition>, problem: string): LoadError {
  return new LoadError(`Line ${position.line}, column ${position.column}: ${problem}`, position);
}

/** Returns the field `position` for the outcome of an error, or no field if the error has none. */
export function readPositionField(error: unknown): { readonly position?: SourcePosition } {
  const position = (error instanceof LoadError || error instanceof LimitExceededError) &&
    error.position;
  return position ? { position } : {};
}
