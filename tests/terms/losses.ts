/** Checks that nobody loses time or points unless the instructor asked for it. */
import assert from "node:assert/strict";
import {
  type Account,
  type Cohort,
  dueTimeOf,
  type Entry,
  listPeople,
  nameOf,
  sectionOf,
  SLUGS,
  standingOf,
} from "./model.ts";
import type { Consent } from "./term.ts";

interface Holdings {
  readonly dueMs: number;
  readonly score: number;
  readonly isByHand: boolean;
  readonly isExcused?: true;
  readonly section: string;
}

/** Returns a function that compares with the last step. Call it after each. */
export function watchLosses(cohorts: readonly Cohort[]): (consent: Consent) => void {
  let before = readHoldings(cohorts);
  return (consent) => {
    const after = readHoldings(cohorts);
    for (const [cohort, earlier] of before) {
      for (const [holder, { name, holdings }] of earlier) {
        const heir = "mergedInto" in holder ? holder.mergedInto! : holder;
        after.get(cohort)!.get(heir)?.holdings.forEach((now, index) => {
          assertNoLoss(
            `${name} in ${SLUGS[index]} of ${cohort.name}`,
            holdings[index],
            now,
            consent,
          );
        });
      }
    }
    before = after;
  };
}

function assertNoLoss(what: string, before: Holdings, now: Holdings, consent: Consent): void {
  // A learner who finds their roster entry gets the section that the instructor chose for it.
  const hasMoved = now.section !== before.section;
  const { time = hasMoved, points = hasMoved } = consent;
  assert(time || now.dueMs >= before.dueMs, `${what} has lost time`);
  assert(consent.time || now.isExcused || !before.isExcused, `${what} has lost an excuse`);
  // An excuse or a grade by hand that comes with an entry or another account replaces any score.
  const isReplaced = now.isExcused || now.isByHand;
  assert(points || isReplaced || now.score >= before.score, `${what} has lost points`);
}

/** Returns what members have, and entries of people who have not joined. */
function readHoldings(cohorts: readonly Cohort[]) {
  return new Map(cohorts.map((cohort) => [
    cohort,
    new Map<Account | Entry, { name: string; holdings: Holdings[] }>(
      listPeople(cohort).map((person) => [person.account ?? person.entry!, {
        name: nameOf(person),
        holdings: SLUGS.map((slug) => ({
          ...standingOf(cohort, person, slug),
          dueMs: dueTimeOf(cohort, person, slug) ?? Infinity,
          score: standingOf(cohort, person, slug).score ?? 0,
          section: sectionOf(cohort, person),
        })),
      }]),
    ),
  ]));
}
