/**
 * Tests a class as the engine tests Raft: random terms, checked against a model. A failure is shrunk
 * to a few steps, and printed as a story. `TERM_SEEDS=1-10000` plays other or more terms.
 */
import * as fc from "fast-check";
import { stopClock } from "@/tests/support/stop_clock.ts";
import { playTerm, termPlans } from "./play_term.ts";
import { openTermSite } from "./term_site.ts";

const [FIRST_SEED, LAST_SEED = FIRST_SEED] = (Deno.env.get("TERM_SEEDS") ?? "1-5").split("-")
  .map(Number);
const SEEDS_PER_TEST = 100;
/** In a longer run, only one term in so many reads all pages after every step. */
const THOROUGH_TERMS = 20;

for (let first = FIRST_SEED; first <= LAST_SEED; first += SEEDS_PER_TEST) {
  const last = Math.min(first + SEEDS_PER_TEST - 1, LAST_SEED);
  Deno.test(`the site agrees with the model in the terms ${first} to ${last}`, async () => {
    using clock = stopClock(0);
    await using site = await openTermSite();
    for (let seed = first; seed <= last; seed++) {
      const readsPages = LAST_SEED - FIRST_SEED < THOROUGH_TERMS || seed % THOROUGH_TERMS === 0;
      const agrees = fc.property(termPlans, async (plan) => {
        await playTerm(site, clock, plan, readsPages);
      });
      await fc.assert(agrees, { seed, numRuns: 1, plugins: [fc.unbiased()] });
    }
    if (last - first >= THOROUGH_TERMS) console.log(Object.fromEntries([...site.counts].sort()));
  });
}
