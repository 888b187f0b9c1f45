/** Time limit for anything that a test waits for. It is long, since machines can be slow. */
export const WAIT_MS_MAX = 120_000;
const POLL_INTERVAL_MS = 50;

/** Rejects if a promise takes longer than `WAIT_MS_MAX`. */
export function limitWait<Value>(promise: Promise<Value>, awaited: string): Promise<Value> {
  const { promise: timeout, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => reject(new Error(`Waited in vain for ${awaited}`)), WAIT_MS_MAX);
  return Promise.race([promise, timeout]).finally(() => clearTimeout(timer));
}

/** Calls `read` until it returns something other than undefined, null or false. */
export async function poll<Value>(
  read: () => Promise<Value | undefined | null | false>,
  awaited: string,
): Promise<Value> {
  const endMs = performance.now() + WAIT_MS_MAX;
  let cause: unknown;
  while (performance.now() < endMs) {
    const value = await read().catch((error) => void (cause = error));
    if (value !== undefined && value !== null && value !== false) return value;
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
  throw new Error(`Waited in vain for ${awaited}`, { cause });
}
