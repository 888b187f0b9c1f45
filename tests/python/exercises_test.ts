/** The gate covers the hidden suites. These tests notice a broken runtime or API sooner. */
import assert from "node:assert/strict";
import { runSuite } from "@/engine/run_suite.ts";
import { ROOT } from "@/files/root.ts";
import { locateFiles } from "@/languages/languages.ts";
import { PYTHON } from "@/languages/python/language.ts";
import { listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { openGrader } from "@/server/submissions/grader/grader.ts";
import { formatVerdict } from "@/tools/grade/format_verdict.ts";
import { createPythonGuest } from "./load_python.ts";

const read = (slug: string, file: "api" | "starter" | "solution") =>
  Deno.readTextFile(locateFiles(slug, PYTHON)[file]);

for (const slug of await listExerciseSlugs(ROOT)) {
  Deno.test(`Python's solution of ${slug} passes the public checks`, async () => {
    const { suite } = await import(`@/exercises/${slug}/examples.ts`);
    const [source, api] = await Promise.all([read(slug, "solution"), read(slug, "api")]);

    const guest = createPythonGuest({ source, api, exports: suite.exports });

    const { checks } = runSuite(suite, guest, { seed: 1 });

    assert.deepEqual(checks.filter(({ verdict }) => verdict !== "passed"), []);
    assert.deepEqual(guest.listWarnings!(false), []);
  });
}

Deno.test("the grader explains a failure in Python's words, and replays it with its lines", async () => {
  const slug = "raft-election";
  const source = (await read(slug, "solution"))
    .replace("candidate_id=self.context.id", "candidate_id=print('asks', self.term)");
  const grader = await openGrader({ root: ROOT, slugs: [slug] });
  try {
    const verdict = await grader.grade(slug, source, {
      language: "python",
      only: ["message-shape"],
    });
    const { message, counterexample } = verdict.checks.find(({ verdict }) => verdict === "failed")!;
    const { check, plan, seed, schedule } = counterexample!;
    const request = { claim: { check, plan, seed, schedule }, tellsLines: true };
    const replayed = await grader.replay(slug, source, request, "python");

    assert.match(message, /whose candidate_id is None\..* api\.py describes/);
    assert.match(JSON.stringify(counterexample!.trace), /"last_log_index":/);
    assert.notEqual(verdict.hashes.engine, grader.hashes.engine);
    assert.ok(replayed.kind === "played" && replayed.played !== null);
    const line = source.split("\n").findIndex((text) => text.includes("print(")) + 1;
    assert.ok(replayed.played.lines.flat().includes(line));
    assert.deepEqual(replayed.played.logs!.flat()[0], ["asks 1"]);
  } finally {
    await grader.close();
  }
});

Deno.test("a verdict has warnings, whether the program passes or fails", async () => {
  const slug = "lamport-clock";
  const solution = await read(slug, "solution");
  const grader = await openGrader({ root: ROOT, slugs: [slug] });
  const grade = async (source: string) =>
    formatVerdict(await grader.grade(slug, source, { language: "python" }), {
      title: slug,
      hasColor: false,
    });
  try {
    assert.match(
      await grade(`name = "n1"\nassert name is "n1"\n${solution}`),
      /passed, 100 of[^]*Warning, line 2: `is` compares two strings/,
    );
    assert.match(
      await grade(solution.replace("def tick(self)", "def tick()")),
      /failed[^]*Warning, line \d+: `tick` lacks `self`/,
    );
  } finally {
    await grader.close();
  }
});
