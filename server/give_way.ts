/** The one way in which long work shares the main thread with other requests. */
import { nextTick } from "node:process";
import { setImmediate } from "node:timers";
import { setTimeout as sleep } from "node:timers/promises";

/** How long work may run without a break. */
export const TIME_SLICE_MS = 10;
/**
 * Length of the break, as a share of the time that the work ran. One turn of the event loop would
 * not do: a page that reads files needs dozens.
 */
const BREAK_SHARE = 0.5;
const BREAK_MS_MAX = 100;

/** Undefined if the event loop has had a turn since the last call. */
let sliceStartMs: number | undefined;
let pausedJobs = 0;

/**
 * Takes a break if the event loop has had no turn for a while, and otherwise costs next to nothing.
 * Every SQLite statement calls it, so you only need it in a long loop that runs no query.
 */
export async function giveWay(): Promise<void> {
  while (mustGiveWay()) {
    // The request that runs next has not used up this slice, so it gets a new one.
    nextTick(endSlice);
    const sliceMs = performance.now() - sliceStartMs!;
    // Paused jobs take turns. If they resumed together, a request would wait for them all.
    const breakMs = sliceMs * BREAK_SHARE + pausedJobs++ * sliceMs * (1 + BREAK_SHARE);
    await sleep(Math.min(breakMs, BREAK_MS_MAX));
    pausedJobs--;
  }
}

/** Returns whether the time slice is used up. Starts one if there is none. */
export function mustGiveWay(): boolean {
  if (sliceStartMs === undefined) {
    sliceStartMs = performance.now();
    setImmediate(endSlice);
  }
  return performance.now() - sliceStartMs > TIME_SLICE_MS;
}

function endSlice(): void {
  sliceStartMs = undefined;
}
