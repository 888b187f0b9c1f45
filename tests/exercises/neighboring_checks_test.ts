/** A mistake fails the check whose promise it breaks, and not the ones beside it. */
import "@/sandbox/inner/lockdown.ts";
import assert from "node:assert/strict";
import { filterPlans } from "@/engine/check_plans.ts";
import type { Edit } from "@/engine/exercise_files.ts";
import { runSuite } from "@/engine/run_suite.ts";
import { ROOT } from "@/files/root.ts";
import { createGuest } from "@/sandbox/inner/create_guest.ts";
import { applyEdits } from "@/server/exercises/apply_edits.ts";
import { HIDDEN_SUITE_SEED } from "@/server/submissions/grader/grader.ts";
import { loadHiddenSuite } from "@/server/exercises/load_suites.ts";

interface Mistake {
  readonly slug: string;
  readonly does: string;
  readonly edits: readonly Edit[];
  /** Name of a hidden plan in which the mistake shows. */
  readonly plan: string;
  readonly fails: string;
  readonly keeps: readonly string[];
}

const MISTAKES: readonly Mistake[] = [
  {
    slug: "paxos",
    does: "shares ballots between nodes",
    edits: [["this.nodes.indexOf(this.context.id) + 1", "1"]],
    plan: "3 proposers start 0 ms apart",
    fails: "unique-ballots",
    keeps: ["reports-accepted", "majority-promised", "majority-accepted"],
  },
  {
    slug: "paxos",
    does: "reports undefined instead of null",
    edits: [[
      `"Promise", ballot, accepted }`,
      `"Promise", ballot, accepted: accepted ?? undefined }`,
    ]],
    plan: "a second client asks another node",
    fails: "message-shape",
    keeps: ["majority-promised", "majority-accepted"],
  },
  {
    slug: "paxos",
    does: "never retries",
    edits: [["  onTimer(): void {\n    this.prepare();", "  onTimer(): void {"]],
    plan: "3 proposers start 0 ms apart",
    fails: "answers",
    keeps: ["duels-end"],
  },
  {
    slug: "orset-cart",
    does: "counts a merged add twice",
    edits: [[
      "this.added.set(tag, added);",
      "this.added.set(this.added.has(tag) ? `${tag} again` : tag, added);",
    ]],
    plan: "the same article at three replicas",
    fails: "quantities-add-up",
    keeps: ["removes-what-was-seen"],
  },
  {
    slug: "lww-register",
    does: "trims its values",
    edits: [["this.write(value, now);", "this.write(value.trim(), now);"]],
    plan: "similar values at the same time",
    fails: "values-kept",
    keeps: ["overwrites-what-was-seen"],
  },
  {
    slug: "lww-register",
    does: "ignores a write if its clock is behind",
    edits: [["this.write(value, now);", "if (now > this.written.time) this.write(value, now);"]],
    plan: "a clock that is an hour fast",
    fails: "overwrites-what-was-seen",
    keeps: ["values-kept"],
  },
];

for (const mistake of MISTAKES) {
  const { slug, does, fails, keeps } = mistake;

  Deno.test(`${slug}: a program that ${does} fails ${fails}, but not ${keeps.join(", ")}`, async () => {
    assert.deepEqual(await listFailedChecks(mistake), [fails]);
  });
}

async function listFailedChecks({ slug, edits, plan, fails, keeps }: Mistake): Promise<string[]> {
  const suite = await loadHiddenSuite(slug);
  const solution = await Deno.readTextFile(`${ROOT}/solutions/${slug}/solution.ts`);
  const checks = suite.checks.filter(({ name }) => name === fails || keeps.includes(name))
    .map((check) => filterPlans(check, ({ name }) => name === plan));
  const result = runSuite(
    { ...suite, checks, scoring: undefined },
    createGuest(applyEdits(solution, edits), suite.exports),
    { seed: HIDDEN_SUITE_SEED },
  );
  return result.checks.filter(({ verdict }) => verdict !== "passed").map(({ name }) => name);
}
