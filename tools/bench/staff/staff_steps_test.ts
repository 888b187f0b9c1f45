import assert from "node:assert/strict";
import { SITE_ROUTES } from "@/tests/server/visitors.ts";
import { listStaffRoutes, listSteps, UNSENT_FORMS } from "./staff_steps.ts";

Deno.test("the benchmark sends a form to every staff route that takes one, or says why not", () => {
  const sent = listSteps().flatMap(([name]) => name.match(/^POST ([^? ]+)/)?.[1] ?? []);
  const changing = SITE_ROUTES.filter(({ methods }) => methods.includes("POST"))
    .map(({ pattern }) => pattern).filter((route) => listStaffRoutes().includes(route));

  assert.deepEqual(new Set([...sent, ...Object.keys(UNSENT_FORMS)]), new Set(changing));
});
