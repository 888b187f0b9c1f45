/** For one exercise: `EXERCISE=paxos deno task test tests/debugger/all_programs_test.ts`. */
import { checkWrongPrograms, WRONG_PROGRAMS } from "./check_wrong_programs.ts";

const chosen = Deno.env.get("EXERCISE");

for (const slug of chosen ? [chosen] : new Set(WRONG_PROGRAMS.map(({ slug }) => slug))) {
  Deno.test(`the debugger tells the truth about every wrong program of ${slug}`, (test) =>
    checkWrongPrograms(test, WRONG_PROGRAMS.filter((program) => program.slug === slug)));
}
