/** Terms that once failed, and that random play finds only about once in thousands. */
import { stopClock } from "@/tests/support/stop_clock.ts";
import { playTerm, type TermPlan } from "./play_term.ts";
import { openTermSite } from "./term_site.ts";

function test(name: string, platform: TermPlan["setup"]["platform"], steps: TermPlan["steps"]) {
  Deno.test(name, async () => {
    using clock = stopClock(0);
    await using site = await openTermSite();
    const setup = { platform, second: "none", lateRule: "percent", solutionRule: "due" } as const;
    await playTerm(site, clock, { setup, steps });
  });
}

test("after a new maximum, staff can correct a deleted account's score", "moodle", [
  ["enrollAgain", 0, 0, 0, 1],
  ["editColumn"],
  ["deleteAndReturn", 59, 35, 57, 26],
]);

test("an excuse withdraws a score that replaced an unreadable 'complete'", "canvas", [
  ["changeRole", 48, 32],
  ["editColumn", 57, 2, 49, 59, 19, 1],
  ["changePlatform", 17, 19, 50, 59, 24, 41, 53, 7, 38, 25, 20, 37, 16, 25],
  ["excuse", 48, 26, 8, 43],
]);

test("after a merge, the deletion page says that extensions are kept", "moodle", [
  ["importRoster", 0, 1],
  ["joinWithCode", 0, 0, 2, 1],
  ["extend", 9, 25, 31, 39],
  ["merge"],
  ["deleteOwnData"],
]);

test("a teacher's entry over a zero stays unquestioned while work is graded", "moodle", [
  ["wait", 58, 5, 52, 22, 30, 22, 34, 30, 25, 32, 21, 1, 33, 41, 53, 43],
  ["gradeMissingWork", 32, 9, 15, 22, 21, 6, 51, 16, 38, 25, 11, 21, 3, 18, 26, 24],
  ["enterGrade", 22, 31, 33, 47, 0, 12, 42, 28, 28, 55, 43, 46, 24, 45, 19, 16],
  ["enterGrade", 51, 11, 9, 29, 53, 55, 13, 13, 53, 59, 56, 8, 14, 1, 43, 0],
]);
