/** The load that both stores get: the same clients, over HTTP, at the leader. */
import { measureMs } from "../benchmark.ts";

export const CLIENT_COUNT = 16;
const KEY_COUNT = 1_000;
/** Time that does not count, in which the code gets compiled. It would hide a later decline. */
const WARM_UP_MS = 5_000;
const TURN_MS = 250;

/** A store's HTTP interface. Both methods return whether the store has answered. */
export interface HttpStore {
  get(key: string): Promise<boolean>;
  put(key: string, value: number): Promise<boolean>;
}

/** Reads and writes in equal shares, as fast as the store answers, while `isRunning` says so. */
export async function runLoad(
  store: HttpStore,
  isRunning: () => boolean,
  onAnswer: () => void = () => {},
): Promise<void> {
  let writeCount = 0;
  await Promise.all(Array.from({ length: CLIENT_COUNT }, async () => {
    while (isRunning()) {
      const key = `k${Math.floor(Math.random() * KEY_COUNT)}`;
      if (await (Math.random() < 0.5 ? store.get(key) : store.put(key, ++writeCount))) onAnswer();
    }
  }));
}

/**
 * Returns the answers a second of each store, over some seconds of its load. The stores take short
 * turns, so that other work on the machine slows them equally.
 */
export async function measureThroughputs(
  stores: readonly HttpStore[],
  seconds: number,
): Promise<number[]> {
  const loadFor = (store: HttpStore, ms: number, onAnswer?: () => void) => {
    const endMs = performance.now() + ms;
    return measureMs(() => runLoad(store, () => performance.now() < endMs, onAnswer));
  };
  for (const store of stores) await loadFor(store, WARM_UP_MS);
  const totals = stores.map((store) => ({ store, answers: 0, ms: 0 }));
  for (let turn = 0; turn < 1_000 * seconds / TURN_MS; turn++) {
    for (const total of totals) {
      total.ms += await loadFor(total.store, TURN_MS, () => total.answers++);
    }
  }
  return totals.map(({ answers, ms }) => 1_000 * answers / ms);
}

/** Sends a request, and reads the answer. Returns whether it was a success. */
export async function isAnswered(url: string, init?: RequestInit): Promise<boolean> {
  const response = await fetch(url, init);
  await response.arrayBuffer();
  return response.ok;
}
