/** Explains in one line why the site cannot start. */
export class StartError extends Error {
  override name = "StartError";
}

/** Runs a startup function. Prints errors for the operator as one line, and exits with code 1. */
export async function exitOnError<Result>(run: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await run();
  } catch (error) {
    console.error(
      error instanceof Error && isErrorForOperator(error)
        ? `Cannot start: ${error.message}`
        : error,
    );
    Deno.exit(1);
  }
}

/** Returns true for errors whose message is meant for the operator. All others are bugs. */
export function isErrorForOperator(error: Error): boolean {
  return OPERATOR_ERROR_NAMES.includes(error.name);
}

const OPERATOR_ERROR_NAMES = ["DatabaseError", "StartError", "OsSandboxError"];
