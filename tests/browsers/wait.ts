import { PATIENCE_MS, waitUntil } from "@/tests/support/wait_until.ts";

/** Rejects if a promise takes longer than `PATIENCE_MS`. */
export function limitWait<Value>(promise: Promise<Value>, awaited: string): Promise<Value> {
  const { promise: timeout, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => reject(new Error(`Waited in vain for ${awaited}`)), PATIENCE_MS);
  return Promise.race([promise, timeout]).finally(() => clearTimeout(timer));
}

/** Like `waitUntil()`, but tries again after an error, such as that of a page that is loading. */
export async function poll<Value>(
  read: () => Promise<Value | undefined | null | false>,
  awaited: string,
): Promise<Value> {
  let cause: unknown;
  try {
    return await waitUntil(awaited, () => read().catch((error) => void (cause = error))) as Value;
  } catch {
    throw new Error(`Waited in vain for ${awaited}`, { cause });
  }
}
