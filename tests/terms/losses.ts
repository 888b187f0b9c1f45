/** Checks that nobody loses time or points unless the instructor asked for it. */
import assert from "node:assert/strict";
import {
  type Account,
  type Cohort,
  dueTimeOf,
  type Entry,
  listPeople,
  nameOf,
  SLUGS,
  standingOf,
} from "./model.ts";
import type { Consent } from "./term.ts";

interface Holdings {
  readonly dueMs: number;
  readonly score: number;
  readonly isByHand: boolean;
}

/** Returns a function that compares with the last step. Call it after each. */
export function watchLosses(cohorts: readonly Cohort[]): (consent: Consent) => void {
  let before = readHoldings(cohorts);
  return (consent) => {
    const after = readHoldings(cohorts);
    for (const [cohort, earlier] of before) {
      for (const [holder, { name, holdings }] of earlier) {
        const heir = "mergedInto" in holder ? holder.mergedInto! : holder;
        after.get(cohort)!.get(heir)?.holdings.forEach(({ dueMs, score, isByHand }, index) => {
          const what = `${name} in ${SLUGS[index]} of ${cohort.name}`;
          assert(consent.time || dueMs >= holdings[index].dueMs, `${what} has lost time`);
          // A grade by hand that comes with an entry or another account replaces any score.
          assert(
            consent.points || isByHand || score >= holdings[index].score,
            `${what} has lost points`,
          );
        });
      }
    }
    before = after;
  };
}

/** Returns what members have, and entries of people who have not joined. */
function readHoldings(cohorts: readonly Cohort[]) {
  return new Map(cohorts.map((cohort) => [
    cohort,
    new Map<Account | Entry, { name: string; holdings: Holdings[] }>(
      listPeople(cohort).map((person) => [person.account ?? person.entry!, {
        name: nameOf(person),
        holdings: SLUGS.map((slug) => ({
          dueMs: dueTimeOf(cohort, person, slug) ?? Infinity,
          score: standingOf(cohort, person, slug).score ?? 0,
          isByHand: standingOf(cohort, person, slug).isByHand,
        })),
      }]),
    ),
  ]));
}
