/** Explains in one line why the site cannot start. */
export class StartError extends Error {
  override name = "StartError";
}

/** Runs a startup function. Prints errors for the operator as one line, and exits with code 1. */
export async function exitOnError<Result>(run: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await run();
  } catch (error) {
    const reason = explainToOperator(error);
    console.error(reason === undefined ? error : `Cannot start: ${reason}`);
    Deno.exit(1);
  }
}

/** Says what happened and what to do, if the operator can mend an error. All others are bugs. */
export function explainToOperator(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const noSpace = [error, error.cause].find(isDiskFull);
  if (noSpace instanceof Error) return `The disk is full: free some space (${noSpace.message})`;
  return isErrorForOperator(error) ? error.message : undefined;
}

/** Returns whether the file system or SQLite has thrown an error for lack of space. */
export function isDiskFull(error: unknown): boolean {
  return NO_SPACE_MESSAGES.test(String(error));
}

/** Returns true for errors whose message is meant for the operator. */
export function isErrorForOperator(error: Error): boolean {
  return OPERATOR_ERROR_NAMES.includes(error.name);
}

const NO_SPACE_MESSAGES =
  /No space left on device|Dis[ck] quota exceeded|database or disk is full/i;
const OPERATOR_ERROR_NAMES = ["DatabaseError", "StartError", "OsSandboxError"];
