/** Measures how long the site was recently too busy to read requests. */

export const TICK_MS = 20;
/** A request takes several turns of the event loop, so a delay counts until this many ticks later. */
export const COUNTED_TICKS = 10;

/** Undefined while nothing is measured. */
let lastTickMs: number | undefined;
let recentDelaysMs: number[] = [];

/** Measures the delay, by how late a timer fires, until the result is disposed of. */
export function watchEventLoop(): Disposable {
  lastTickMs = performance.now();
  const timer = setInterval(() => {
    recentDelaysMs = [...recentDelaysMs, readCurrentDelayMs()].slice(-COUNTED_TICKS);
    lastTickMs = performance.now();
  }, TICK_MS);
  return {
    [Symbol.dispose]() {
      clearInterval(timer);
      [lastTickMs, recentDelaysMs] = [undefined, []];
    },
  };
}

export function readEventLoopDelayMs(): number {
  return recentDelaysMs.reduce((sum, delayMs) => sum + delayMs, readCurrentDelayMs());
}

function readCurrentDelayMs(): number {
  return lastTickMs === undefined ? 0 : Math.max(0, performance.now() - lastTickMs - TICK_MS);
}
