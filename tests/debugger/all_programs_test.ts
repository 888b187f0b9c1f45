/** For one exercise: `EXERCISE=paxos deno task test tests/debugger/all_programs_test.ts`. */
import { checkWrongPrograms, WRONG_PROGRAMS } from "./check_wrong_programs.ts";
import { drawRestyled, drawSlips } from "./other_programs.ts";

const chosen = Deno.env.get("EXERCISE");

for (const slug of chosen ? [chosen] : new Set(WRONG_PROGRAMS.map(({ slug }) => slug))) {
  Deno.test(`the debugger tells the truth about every wrong program of ${slug}`, (test) =>
    checkWrongPrograms(test, WRONG_PROGRAMS.filter((program) => program.slug === slug)));
}

Deno.test(
  "the debugger tells the truth about restyled programs",
  { ignore: !!chosen },
  (test) => checkWrongPrograms(test, drawRestyled(16)),
);

Deno.test(
  "the debugger tells the truth about slips in grown programs",
  { ignore: !!chosen },
  (test) => checkWrongPrograms(test, drawSlips(8)),
);
