/**
 * Maximum time that a test waits for anything. Usually it takes less than a tenth of this, but a
 * busy machine must not fail tests.
 */
export const PATIENCE_MS = 180_000;

const POLL_MS = 25;

/**
 * Calls `probe` until it returns something other than false, null or undefined, and returns that.
 *
 * @param what completes "Waited in vain until", such as "the verdict is stored".
 */
export async function waitUntil<T>(
  what: string,
  probe: () => T | Promise<T>,
  patienceMs = PATIENCE_MS,
): Promise<Exclude<T, false | null | undefined>> {
  const endMs = performance.now() + patienceMs;
  do {
    const value = await probe();
    if (value !== false && value !== null && value !== undefined) {
      return value as Exclude<T, false | null | undefined>;
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  } while (performance.now() < endMs);
  throw new Error(`Waited in vain until ${what}, for ${patienceMs / 1_000} seconds`);
}
