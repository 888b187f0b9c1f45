/** Fixed stories about a gradebook. */
import { stopClock } from "@/tests/support/stop_clock.ts";
import { playTerm } from "./play_term.ts";
import { openTermSite } from "./term_site.ts";

Deno.test("after a new maximum, staff can correct the score of a student who deleted their data", async () => {
  using clock = stopClock(0);
  await using site = await openTermSite();
  await playTerm(site, clock, {
    setup: { platform: "moodle", second: "none", lateRule: "percent", solutionRule: "due" },
    steps: [["enrollAgain", 0, 0, 0, 1], ["editColumn"], ["deleteAndReturn", 59, 35, 57, 26]],
  });
});
