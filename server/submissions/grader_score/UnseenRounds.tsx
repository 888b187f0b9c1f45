import { describeRates, PEOPLE_ROUNDS, type PeopleRound, UNSEEN_TRIAL } from "./unseen_programs.ts";

/** The section of `/about/grader` on programs that the graders had never seen. */
export function UnseenRounds() {
  return (
    <section class="mt-16 max-w-[64ch]">
      <h2 class="text-2xl font-semibold tracking-tight">Programs that the grader had never seen</h2>
      <p class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
        A grader is improved until it catches all known mistakes, so that figure says little about
        yours. For a fairer test, language models that had seen no grader read bug reports and fixes
        in public student labs and libraries. They wrote correct programs of their own, from each
        exercise's task, API, starter and hints, and re-created one mistake in each copy. They
        skipped mistakes that our exercises can't express, such as data races, and adapted about a
        third of the others to the task.
      </p>
      <p class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
        {`In the four Raft exercises, the graders of version ${UNSEEN_TRIAL.version} ` +
          `${describeRates(UNSEEN_TRIAL.raft)}. In twelve other exercises, they ` +
          `${describeRates(UNSEEN_TRIAL.others)}. ${UNSEEN_TRIAL.miss} `}
        A mistake still counts as missed once we have taught the grader to catch it.
      </p>
      <p class="mt-3 font-serif text-[1.0625rem] leading-relaxed text-muted">
        Each program was graded once, with this site's seed. Like a learner, the models could try
        the public checks on their correct programs, but they ran no check on the wrong ones. They
        chose the reports, and the programs are model-labelled, so this is no rate for all learners.
        Several of the mistakes are well known.
      </p>
      <PeopleRounds />
    </section>
  );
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
        People don't write code the way a model does. Before version 2.0, we also graded public
        code, about half of it Raft or Paxos, through adapters that translate its messages and
        timers. A model read each program beside its first verdict, so the judgements are
        model-labelled. No program that its task allows was rejected. But some wrong programs also
        failed a check whose promise they keep. Few of the programs are by beginners.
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
