import assert from "node:assert/strict";
import { parseStages } from "@/lib/stages/parse_stages.ts";
import { fitReport } from "../terminal/fit_report.ts";
import { StageReporter } from "./stage_reporter.ts";

const STAGES = parseStages(await Deno.readTextFile("exercises/raft-election/README.md"));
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
