import assert from "node:assert/strict";
import { describeDatabaseError } from "./database_error.ts";

const ADDRESS = "postgres://ada:secret@db.example:5433/truth?sslmode=require";

Deno.test("describeDatabaseError() explains what to do, and hides the password", () => {
  const refused = Object.assign(new Error("connect"), { code: "ECONNREFUSED" });

  assert.equal(
    describeDatabaseError(new AggregateError([refused]), ADDRESS),
    "Cannot use the database postgres://ada@db.example:5433/truth: no server answers there: " +
      "start it, or correct DATABASE_URL",
  );
});

Deno.test("describeDatabaseError() returns unknown messages unchanged", () => {
  assert.match(describeDatabaseError(new Error("odd"), ADDRESS), /: odd$/);
});
