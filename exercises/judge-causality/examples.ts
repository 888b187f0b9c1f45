import { scriptedPlan, type Suite } from "@/engine/mod.ts";
import { EXPORTS } from "@/lib/judging/mod.ts";
import { Forum, HastyForum } from "./forum.ts";
import { createCheck, createForumScenario } from "./posts.ts";
import { WORLD } from "./world.ts";

/** n3 gets the answer before the question. */
const ANSWER_FIRST_SCRIPT = `
  command n1 "Q1"
  deliver n1>n2
  command n2 "A1"
  deliver n2>n3
  deliver all
`;

/** n3 gets the second post of n1, but never the first. */
const SECOND_FIRST_SCRIPT = `
  command n1 "P1"
  deliver n1>n2
  command n1 "P2"
  drop n1>n3
  deliver n1>n3
`;

/** Neither author has seen the other's post, and the nodes deliver them in different orders. */
const CROSSING_POSTS_SCRIPT = `
  command n1 "P1"
  command n2 "P2"
  deliver n2>n3
  deliver all
`;

/**
 * The public checks: the monitor watches a correct forum, and one that delivers every post as soon
 * as it arrives.
 */
export const suite: Suite = {
  slug: "judge-causality",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    createCheck(
      "own-question",
      "The monitor accepts an answer to a question that the user wrote herself.",
      [scriptedPlan("an answer comes back", createForumScenario(Forum), ANSWER_FIRST_SCRIPT)],
    ),
    createCheck("concurrent", "The monitor accepts independent posts in any order.", [
      scriptedPlan("two posts cross", createForumScenario(Forum), CROSSING_POSTS_SCRIPT),
    ]),
    createCheck(
      "answer-first",
      "The monitor reports an answer that is delivered before its question.",
      [
        scriptedPlan(
          "an answer overtakes its question",
          createForumScenario(HastyForum),
          ANSWER_FIRST_SCRIPT,
        ),
      ],
    ),
    createCheck("second-first", "The monitor reports an author's posts in the wrong order.", [
      scriptedPlan(
        "a second post without the first",
        createForumScenario(HastyForum),
        SECOND_FIRST_SCRIPT,
      ),
    ]),
  ],
  demos: [
    {
      about: "n2 answers a question, and its answer reaches n3 first. This forum delivers every " +
        "post at once.",
      plan: scriptedPlan("The answer first", createForumScenario(HastyForum), ANSWER_FIRST_SCRIPT),
    },
    {
      about:
        "The same messages in a correct forum: n3 holds the answer back until the question is " +
        "there.",
      plan: scriptedPlan("The answer waits", createForumScenario(Forum), ANSWER_FIRST_SCRIPT),
    },
  ],
};
