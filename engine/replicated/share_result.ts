import type { Update } from "./causal_history.ts";

/**
 * Makes a pure function of a replica's updates remember its last result. Several monitors judge the
 * same read in a row, each with its own list of the same updates. Callers must not change the result.
 */
export function shareResult<Body, Result>(
  compute: (known: readonly Update<Body>[]) => Result,
): (known: readonly Update<Body>[]) => Result {
  let last: { readonly known: readonly Update<Body>[]; readonly result: Result } | undefined;
  return (known) => {
    const isSame = last?.known.length === known.length &&
      last.known.every((update, index) => isSameUpdate(update, known[index]));
    if (!isSame) last = { known: known.slice(), result: compute(known) };
    return last!.result;
  };
}

/** Compares bodies and pasts by identity, since all monitors take them from the same observations. */
function isSameUpdate<Body>(one: Update<Body>, other: Update<Body>): boolean {
  return one === other || one.body === other.body && one.id === other.id &&
      one.node === other.node && one.step === other.step &&
      (one.past === other.past || one.past.length + other.past.length === 0);
}
