import {
  exactlyOnce,
  planWalks,
  PROFILES,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import {
  causalOrder,
  DELIVERED_WITHIN_MS,
  everyPostDelivered,
  fifoOrder,
  readDeliveredPostId,
  spawn,
} from "./posts.ts";
import { WORLD } from "./world.ts";

export const EXPORTS = { CausalBroadcast: "class" } as const;

const threeNodeScenario: Scenario = { nodes: ["n1", "n2", "n3"], spawn, stepsMax: 100 };

/** Three nodes whose users write posts at random times. */
const randomPostsScenario: Scenario = {
  ...threeNodeScenario,
  faults: { ...PROFILES.lossy, slow: 0.3, loss: 0, duplication: 0.1 },
  settleMs: DELIVERED_WITHIN_MS,
  commands: (random) =>
    Array.from({ length: 6 }, (_, index) => {
      const body = { id: `m${index + 1}`, text: random.pick(["yes", "no", "where?"]) };
      const command = { id: `c${index + 1}`, client: "user", body: body as never };
      return { atMs: random.between(0, 150), node: random.pick(threeNodeScenario.nodes), command };
    }),
};

const randomPostsPlan = planWalks("any time", randomPostsScenario, 10);

const onePostPlan = scriptedPlan(
  "one post",
  threeNodeScenario,
  `
  command n1 {"id":"m1","text":"hello"}
  settle ${DELIVERED_WITHIN_MS}ms
  `,
);

const answerFirstPlan = scriptedPlan(
  "the answer arrives before its question",
  threeNodeScenario,
  `
  command n1 {"id":"m1","text":"where?"}
  deliver n1>n2?
  command n2 {"id":"m2","text":"at the bridge"}
  deliver n2>n3?
  deliver n1>n3?
  settle ${DELIVERED_WITHIN_MS}ms
  `,
);

/**
 * n2 receives the second post first: the network duplicates the first message and drops the
 * original, so the copy arrives last.
 */
const reorderedPostsPlan = scriptedPlan(
  "the second post overtakes the first",
  threeNodeScenario,
  `
  command n1 {"id":"m1","text":"left"}
  command n1 {"id":"m2","text":"no, right"}
  duplicate n1>n2?
  drop n1>n2?
  deliver n1>n2 all?
  settle ${DELIVERED_WITHIN_MS}ms
  `,
);

const duplicatedPostPlan = scriptedPlan(
  "the same message twice",
  threeNodeScenario,
  `
  command n1 {"id":"m1","text":"one coffee"}
  duplicate n1>n2?
  deliver n1>n2 all?
  settle ${DELIVERED_WITHIN_MS}ms
  `,
);

/** The public checks: four scripts and some random runs. */
export const suite: Suite = {
  slug: "causal-broadcast",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "everybody-delivers",
      promise: "Every node delivers every post.",
      monitor: everyPostDelivered,
      plans: [onePostPlan, answerFirstPlan, reorderedPostsPlan, randomPostsPlan],
    },
    {
      name: "once",
      promise: "No node delivers a post twice.",
      monitor: () => exactlyOnce({ read: readDeliveredPostId, verb: "delivered" }),
      plans: [duplicatedPostPlan, randomPostsPlan],
    },
    {
      name: "order-of-writing",
      promise: "Posts of one author are delivered in the order in which they were written.",
      monitor: fifoOrder,
      plans: [reorderedPostsPlan, randomPostsPlan],
    },
    {
      name: "causes-first",
      promise: "A post is never delivered before one that its author had already seen.",
      monitor: causalOrder,
      plans: [answerFirstPlan, randomPostsPlan],
    },
  ],
  demos: [
    {
      about: "n1 writes a post, and every node delivers it.",
      plan: scriptedPlan(
        "Calm run",
        threeNodeScenario,
        `
        command n1 {"id":"m1","text":"hello"}
        run 200ms
        `,
      ),
    },
    {
      about:
        "n3 receives the answer before the question, and holds it back until the question is " +
        "there.",
      plan: scriptedPlan(
        "Answer overtakes question",
        threeNodeScenario,
        `
        command n1 {"id":"m1","text":"where?"}
        deliver n1>n2?
        command n2 {"id":"m2","text":"at the bridge"}
        deliver n2>n3?
        run 200ms
        `,
      ),
    },
  ],
};
