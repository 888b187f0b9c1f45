import assert from "node:assert/strict";
import type { CheckResult } from "@/engine/types.ts";
import { chooseFittingCheck } from "./choose_fitting_check.ts";

Deno.test("chooseFittingCheck() chooses the first run of a check that most of the family fails", () => {
  const fail = (...names: string[]) => names.map((check) => ({ script: "s", check }));
  const byMutant = new Map([
    ["one", fail("rare", "no-run", "vote", "safety")],
    ["two", fail("no-run", "vote", "safety")],
    ["stranger", fail("other", "rare")],
  ]);
  const families = [{ id: "forgets", does: "forgets", mutants: ["one", "two"] }];
  const checks = ["other", "rare", "no-run", "vote", "safety"].map((name) =>
    ({ name, counterexample: name === "no-run" ? null : {} }) as CheckResult
  );

  const signatures = { scripts: ["s"], byMutant };
  assert.equal(chooseFittingCheck(checks, { families, signatures }, "forgets")?.name, "vote");
});
