/** The page with questions about a learner's own program, and who gets them. */
import assert from "node:assert/strict";
import type { ProgramQuestion } from "@/sandbox/questions/question.ts";
import { removeIslandProps } from "@/tests/support/remove_island_props.ts";
import { createLearnerWithVerdict } from "../server/create_learner_with_verdict.ts";
import { FAKE_EXERCISE, withFakeSite } from "../server/with_fake_site.ts";

const { slug } = FAKE_EXERCISE;
const PAGE = `/exercises/${slug}/questions`;
const MARKUP = "<img src=x>";

const event = { step: 1, timeMs: 0, node: "n1", kind: "fire", payload: MARKUP, causes: [] };
const change = { line: 1, lastLine: 1, statementLine: 1, replacement: MARKUP };
const QUESTION = {
  run: {
    culprit: 0,
    schedule: [],
    slice: [],
    trace: { slug, nodes: ["n1"], events: [{ ...event, effects: [], changes: [] }] },
  },
  options: [
    { change, step: 1, differences: [{ kind: "send", name: MARKUP, to: ["n2"], how: "missing" }] },
    { change, step: 1, differences: [] },
  ],
  answer: 1,
} as unknown as ProgramQuestion;

Deno.test("only a learner who has passed gets questions, and their program's data stays text", () =>
  withFakeSite(async (site) => {
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "failed" });
    const calls: unknown[] = [];
    const makeQuestions: typeof site.grading.makeQuestions = (_, { source }, count) => {
      calls.push([source, count]);
      return Promise.resolve([QUESTION]);
    };
    Object.assign(site.grading, { makeQuestions });
    const open = (path = PAGE) => site.get(path, { headers: { cookie } });
    assert.equal((await open()).status, 403);
    Object.assign(site.grading.all[0], { verdict: { verdict: "passed", score: 100 } });

    const html = await (await open()).text();

    assert.match(
      html,
      /Suppose line 1 changed.*token-keyword"[^>]*>let<.*n1 doesn.*t send &lt;img src=x.*Show the answer/s,
    );
    assert.ok(!removeIslandProps(html).includes(MARKUP));
    assert.equal((await site.get(PAGE)).status, 403);
    assert.equal((await open("/exercises/unknown/questions")).status, 404);
    assert.deepEqual(calls, [["let mine = 1;\n", 3]]);
  }));

Deno.test("without questions, the page says so, and leads on", () =>
  withFakeSite(async (site) => {
    const cookie = await createLearnerWithVerdict(site, { slug, verdict: "passed" });
    Object.assign(site.grading.all[0], { verdict: { verdict: "passed", score: 100 } });

    const html = await (await site.get(PAGE, { headers: { cookie } })).text();

    assert.match(html, /no good question.*href="\/find#.*Continue: /s);
  }));
