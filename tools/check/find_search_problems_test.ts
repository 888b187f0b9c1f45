import { deepEqual, match } from "node:assert/strict";
import { convergence } from "@/engine/monitors/convergence.ts";
import { planSearch, type SearchPlan } from "@/engine/schedulers/plan_search.ts";
import type { Context, Monitor } from "@/engine/types.ts";
import { trustedGuest } from "@/engine/world/trusted_guest.ts";
import { findSearchProblems } from "./find_search_problems.ts";

function spawn(context: Context) {
  return { onStart: () => context.send(context.peers[0], "hello") };
}

function findProblems(monitors: Record<string, () => Monitor>, limits: Partial<SearchPlan> = {}) {
  const plan = planSearch(
    "greetings",
    { nodes: ["n1", "n2"], spawn, stepsMax: 10 },
    { bounds: { timeouts: 0 }, boundsInWords: "no faults", statesMax: 100, ...limits },
  );
  const checks = Object.entries(monitors)
    .map(([name, monitor]) => ({ name, promise: "It holds.", monitor, plans: [plan] }));
  return findSearchProblems({ slug: "toy", exports: {}, checks }, trustedGuest(() => ({})), 1);
}

const stateless = (): Monitor => ({ observe: () => undefined });

Deno.test("a search that finishes is accepted, also if its monitor is a closure without state", () => {
  deepEqual(findProblems({ stateless }), []);
});

Deno.test("a search that does not finish on the solution is rejected, with a fix", () => {
  match(findProblems({ stateless }, { statesMax: 2 })[0], /"greetings" does not .* `statesMax`/);
  match(findProblems({ stateless }, { from: "restart n1" })[0], /its script stopped \(Line 1/);
});

Deno.test("a monitor with state in a closure is rejected by the name of its check", () => {
  const counting = (): Monitor => {
    let count = 0;
    return {
      observe: (_, { kind }) =>
        kind === "deliver" && ++count > 2 ? { message: "Too many.", steps: [] } : undefined,
    };
  };

  const problems = findProblems({ stateless, counting });

  match(problems.join("\n"), /^graders\/toy: .* cannot check counting: .* Make it a class[^\n]*$/);
});

Deno.test("a monitor that needs the end of the faults is rejected", () => {
  const agrees = () => convergence({ read: () => undefined });

  const problems = findProblems({ stateless, agrees });

  match(problems.join("\n"), /^[^\n]* cannot check agrees: .* other plans$/);
});
