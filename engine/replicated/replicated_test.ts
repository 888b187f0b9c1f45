import { deepEqual, equal, match } from "node:assert/strict";
import { runSuite } from "../run_suite.ts";
import { scriptedPlan } from "../schedulers/scripted_plan.ts";
import type { Check, Suite } from "../suite.ts";
import type { Data } from "../types.ts";
import { trustedGuest } from "../world/trusted_guest.ts";
import type { DataType, Replicated } from "./data_type.ts";
import { describeUpdates } from "./describe_updates.ts";
import { lawChecks } from "./law_checks.ts";
import { rejectedOperations } from "./rejected_operations.ts";
import { replicasOf } from "./replica.ts";
import { specMonitor } from "./spec_monitor.ts";
import { strongConvergence } from "./strong_convergence.ts";
import { violationAt } from "./violation_at.ts";

/** A grow-only set of words, the smallest replicated data type. */
class Words implements Replicated {
  words: string[] = [];

  add(word: string): void {
    if (word === "") throw new RangeError("No word");
    this.words.push(word);
  }

  state(): string[] {
    return [...this.words];
  }

  merge(state: readonly string[]): void {
    this.words = [...new Set([...this.words, ...state])];
  }
}

/** Keeps a reference to its argument, and returns one to its own state. */
class Adopts extends Words {
  override state(): string[] {
    return this.words;
  }

  override merge(state: string[]): void {
    if (this.words.length === 0) this.words = state;
    else super.merge(state);
  }
}

/** Replaces its state by the latest one. */
class Replaced extends Words {
  override merge(state: readonly string[]): void {
    this.words = [...state];
  }
}

/** Throws when it merges a word that it already has. */
class Throws extends Words {
  override merge(state: readonly string[]): void {
    if (state.some((word) => this.words.includes(word))) throw new Error("Known already");
    super.merge(state);
  }
}

/** Accepts invalid words. */
class Lax extends Words {
  override add(word: string): void {
    this.words.push(word);
  }
}

const words: DataType<string> = {
  create: (program) => new (program.Words as new () => Words)(),
  perform: (replica, word) => (replica as Words).add(word),
  read: (replica) => new Set((replica as Words).words),
  show: (value: Data) => [...value as Set<string>].join(" ") || "nothing",
  tell: (word) => `"${word}"`,
  isRefused: (word) => word === "",
  probes: ["probe"],
};

const STORY = `
  command n1 {"update":"one","to":["n2"]}
  command n2 {"update":"two","to":["n1"]}
  command n2 {"update":""}
  duplicate n1>n2
  deliver n1>n2
  deliver n2>n1
  deliver n1>n2
  crash n2
  restart n2
`;

function results(Class: new () => Words, story = STORY): Record<string, string> {
  const scenario = { nodes: ["n1", "n2"], spawn: replicasOf(words), stepsMax: 50 };
  const plans = [scriptedPlan("two words", scenario, story)];
  const check = (name: string, monitor: Check["monitor"]) => ({
    name,
    promise: "It holds.",
    monitor,
    plans,
  });
  const suite: Suite = {
    slug: "words",
    exports: {},
    checks: [
      check("same-updates", strongConvergence(words)),
      check("refusals", rejectedOperations(words)),
      check(
        "knows-all",
        specMonitor<string>((shown, known) => {
          if ((shown.value as Set<string>).size === known.length) return;
          const message = `${shown.node} at step ${shown.step}: ${
            describeUpdates(known, words.tell)
          }`;
          return violationAt(message, [shown]);
        }),
      ),
      ...lawChecks(words, plans),
    ],
  };
  const { checks } = runSuite(suite, trustedGuest(() => ({ Words: Class })), { seed: 1 });
  return Object.fromEntries(
    checks.filter(({ verdict }) => verdict === "failed").map(({ name, message }) => [
      name,
      message.replace(" It holds.", ""),
    ]),
  );
}

Deno.test("lawChecks() and monitors accept a grow-only set", () => {
  deepEqual(results(Words), {});
});

Deno.test("lawChecks() name the states that violate a law", () => {
  const found = results(Replaced);

  match(
    found["merge-commutative"],
    /merges the state of n1 \(step 1\) and then the state of n2 .* In the opposite order/,
  );
  match(found["merge-inflationary"], /the state of n1 \(step 1\)/);
  match(found["knows-all"], /^n2 at step 3: n1's "one" \(step 1\) and n2's "two" \(step 2\)$/);
});

Deno.test("lawChecks() detect a replica that changes or keeps its arguments", () => {
  const found = results(Adopts);

  match(
    found["arguments-untouched"],
    /^merge keeps a reference to its argument: after a new replica merged the state of n2/,
  );
  match(
    found["nothing-shared"],
    /^Replicas a and b share data: after b\.merge\(a\.state\(\)\), an update at b changed what a/,
  );
});

Deno.test("lawChecks() report an exception as a violated law, with its step", () => {
  const found = results(Throws, `command n1 {"update":"one","to":["n2"]}`);

  equal(found["no-exception"], undefined);
  equal(
    found["merge-idempotent"],
    "The program threw while merging the state of n1 (step 1) twice: Error: Known already. " +
      "Merging is idempotent.",
  );
});

Deno.test("rejectedOperations() reports an invalid operation that was accepted", () => {
  equal(results(Lax).refusals, `At step 1, n2 accepted "".`);
});
