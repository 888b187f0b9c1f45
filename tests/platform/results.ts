import type { Call } from "./http.ts";
import type { Column, PlatformState, Result } from "./state.ts";

/** Returns the results that a request asks for. A merged user's old ID still finds their result. */
export function findResults(
  state: PlatformState,
  column: Column,
  { url }: Call,
): (Result & { readonly userId: string; readonly modifiedAt: number })[] {
  const wanted = url.searchParams.get("user_id");
  return [...column.cells].flatMap(([personId, cell]) => {
    const userId = state.mergedIds.get(personId) ?? personId;
    const result = omitIfEmpty(state, state.rules.readResult(column, cell));
    const isWanted = [null, personId, userId].includes(wanted);
    return result && isWanted ? [{ ...result, userId, modifiedAt: cell.modifiedAt! }] : [];
  });
}

export function omitIfEmpty(state: PlatformState, result: Result | undefined): Result | undefined {
  return state.omitsEmptyResults && result?.resultScore === undefined ? undefined : result;
}
