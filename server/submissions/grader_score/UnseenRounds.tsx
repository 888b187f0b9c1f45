import {
  PEOPLE_ROUNDS,
  type PeopleRound,
  UNSEEN_TOTAL,
  UNSEEN_TRIALS,
  UNSEEN_TRIALS_VERSION,
} from "./unseen_programs.ts";

/** The section of `/about/grader` on programs that the graders had never seen. */
export function UnseenRounds() {
  return (
    <section class="mt-16 max-w-[64ch]">
      <h2 class="text-2xl font-semibold tracking-tight">Programs that the grader had never seen</h2>
      <p class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
        A grader is improved until it catches all known mistakes, so that figure says little about
        yours. For a fairer test, a language model that had seen no grader read bug fixes in public
        student labs and libraries. It wrote correct programs of its own, from each exercise's task,
        API, starter and hints, and re-created one mistake in each copy. It skipped fixes that our
        exercises can't express, such as data races.
      </p>
      <p class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
        {`In ${UNSEEN_TRIALS.length} such trials, the graders of version ${UNSEEN_TRIALS_VERSION} ` +
          `${describeRates(UNSEEN_TOTAL)}. `}
        Mistakes that a later version catches still count as missed.
      </p>
      {UNSEEN_TRIALS.map((trial, index) => (
        <p key={index} class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
          {`In trial ${index + 1}, they ${describeRates(trial)}. ${trial.note}`}
        </p>
      ))}
      <p class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
        Each program was graded once, with this site's seed. The model chose the fixes, and the
        programs are model-labelled, so this is no rate for all learners. Several of the mistakes
        are well known, and some recent repositories may contain a model's code.
      </p>
      <PeopleRounds />
    </section>
  );
}

function describeRates({ caught, accepted }: typeof UNSEEN_TOTAL): string {
  return `caught ${caught.count} of ${caught.of} wrong programs, ` +
    `and accepted ${accepted.count} of ${accepted.of} correct ones`;
}

const PEOPLE_ROWS: readonly [string, (round: PeopleRound) => number][] = [
  ["Programs", ({ passed, hadBugs, assumedOtherwise }) => passed + hadBugs + assumedOtherwise],
  ["Passed, and we found no bug", ({ passed }) => passed],
  ["Failed with real bugs", ({ hadBugs }) => hadBugs],
  ["Failed only because they assume different rules", ({ assumedOtherwise }) => assumedOtherwise],
  ["Failed, with a false alarm in some check", ({ hadFalseAlarm }) => hadFalseAlarm],
];

function PeopleRounds() {
  return (
    <>
      <h3 class="mt-10 text-lg font-semibold">Programs that people wrote</h3>
      <p class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
        People don't write code the way a model does. With earlier versions, we also graded public
        code, about half of it Raft or Paxos, through adapters that translate its messages and
        timers. A model read each program beside its first verdict, so the judgements are
        model-labelled. No program that its task allows was rejected. But some checks raised false
        alarms, and we have fixed most of them. Few of the programs are by beginners.
      </p>
      <table class="mt-6 w-full text-left text-[0.9375rem] tabular-nums">
        <thead class="border-b-2 border-ink align-bottom text-sm">
          <tr>
            <th scope="col" class="py-2.5 font-semibold">First verdicts</th>
            {PEOPLE_ROUNDS.map((_, index) => (
              <th
                key={index}
                scope="col"
                class="whitespace-nowrap py-2.5 pl-4 text-right font-semibold"
              >
                {`Round ${index + 1}`}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {PEOPLE_ROWS.map(([title, count]) => (
            <tr key={title} class="border-b border-line">
              <th scope="row" class="py-3 font-medium">{title}</th>
              {PEOPLE_ROUNDS.map((round, index) => (
                <td key={index} class="py-3 pl-4 text-right">{count(round)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
