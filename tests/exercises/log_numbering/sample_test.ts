import { checkNumbering, PROGRAMS } from "./check_numbering.ts";

Deno.test("the log of every 24th right program is numbered as the program counts", (test) =>
  checkNumbering(test, PROGRAMS.filter((_, index) => index % 24 === 0)));
