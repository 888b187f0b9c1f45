import { checkNumbering, PROGRAMS } from "./check_numbering.ts";

Deno.test("the log of every right program is numbered as the program counts", (test) =>
  checkNumbering(test, PROGRAMS));
