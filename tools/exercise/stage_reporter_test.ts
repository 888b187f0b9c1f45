import { readStages, runInStages } from "@/tests/exercises/stages/run_in_stages.ts";
import assert from "node:assert/strict";
import { writeUpToStage } from "@/tests/exercises/stages/write_up_to_stage.ts";
import { fitReport } from "../terminal/fit_report.ts";
import { StageReporter } from "./stage_reporter.ts";

const STAGES = readStages("raft-election");
const FORMAT = { hasColor: false };

Deno.test("the terminal prints a stage's task once, when the learner reaches it", () => {
  const reporter = new StageReporter(STAGES);

  const reports = [0, 0, 1, 1, 0].map((passedCount) =>
    reporter.report({ passedCount, hasMore: true }, FORMAT)
  ).map(({ headline, parts }) => ({ headline, text: fitReport(parts, FORMAT) }));

  assert.deepEqual(
    reports.map(({ headline, text }) => [headline, text.match(/^Stage \d: \w+/m)?.[0]]),
    [
      ["Stage 1 of 5, Terms: not yet", "Stage 1: Terms"],
      ["Stage 1 of 5, Terms: not yet", undefined],
      ["Stage 1 of 5, Terms: passed", "Stage 2: Votes"],
      ["Stage 2 of 5, Votes: not yet", undefined],
      ["Stage 1 of 5, Terms: passed before, but fails now", undefined],
    ],
  );
  assert.match(reports[4].text, /Terms +broken\n.*Votes +not yet/);
  assert.doesNotMatch(reports[0].text, /<!--/);
});

Deno.test("the terminal opens a stage with the program's own run, and names what has passed", async () => {
  const reporter = new StageReporter(STAGES.with(0, { ...STAGES[0], knownAs: "An **epoch**." }));
  const save = async (count: number, origin: "starter" | "edited") => {
    const { current } = reporter.staging!;
    const result = await runInStages("raft-election", { source: writeUpToStage(count), current });
    const { headline, parts, isChallenge } = reporter.report(result, FORMAT, origin);
    return `${isChallenge} ${headline} ${fitReport(parts, FORMAT)}`.replace(/\s+/g, " ");
  };

  assert.match(await save(0, "starter"), /^true .* first challenge .* so far\. At step 2/);
  assert.match(await save(1, "edited"), /^true .* An epoch\. .* so far\. n1 voted twice/);
  assert.doesNotMatch(await save(1, "edited"), /^true|challenge|epoch/);
});

Deno.test("a task is wrapped for the terminal, or else left to the README", () => {
  const text = "One\nparagraph.\n\n- An\n  item.\n- Another.\n\n```ts\na();\nb();\n```";
  const reporter = new StageReporter([{ ...STAGES[0], text }]);

  const { parts } = reporter.report({ passedCount: 0, hasMore: true }, FORMAT);

  assert.match(fitReport(parts, FORMAT), /One paragraph\.\s+- An item\.\n +- Another[^]*a\(\);\n/);
  assert.match(
    fitReport(parts, { ...FORMAT, linesMax: 8 }),
    /\)\n +Read its task in README\.md\.$/,
  );
});

Deno.test("an exercise without stages runs all its checks at once", () => {
  assert.equal(new StageReporter([]).staging, undefined);
});
