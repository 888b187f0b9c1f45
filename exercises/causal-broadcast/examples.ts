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

const reorderedPostsPlan = scriptedPlan(
  "the second post overtakes the first",
  threeNodeScenario,
  `
  command n1 {"id":"m1","text":"left"}
  command n1 {"id":"m2","text":"no, right"}
  deliver n1>n2#2?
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

const lateCopyPlan = scriptedPlan(
  "the same text twice, and a late copy",
  threeNodeScenario,
  `
  command n1 {"id":"m1","text":"one coffee"}
  command n1 {"id":"m2","text":"one coffee"}
  deliver n1>n3 all?
  duplicate n1>n2?
  deliver n1>n2 all?
  settle ${DELIVERED_WITHIN_MS}ms
  `,
);

/** The ids are out of order, for programs that sort by them. */
const reversedPostsPlan = scriptedPlan(
  "three posts arrive in reverse",
  threeNodeScenario,
  `
  command n1 {"id":"m7","text":"ready"}
  command n1 {"id":"m2","text":"set"}
  command n1 {"id":"m5","text":"go"}
  deliver n1>n2#3?
  deliver n1>n2#2?
  settle ${DELIVERED_WITHIN_MS}ms
  `,
);

const waitingCopyPlan = scriptedPlan(
  "a waiting post arrives twice",
  threeNodeScenario,
  `
  command n1 {"id":"m1","text":"ready"}
  command n1 {"id":"m2","text":"set"}
  duplicate n1>n2#2?
  deliver n1>n2#2?
  deliver n1>n2#3?
  command n1 {"id":"m3","text":"go"}
  settle ${DELIVERED_WITHIN_MS}ms
  `,
);

const twoAuthorsPlan = scriptedPlan(
  "two authors take turns",
  threeNodeScenario,
  `
  command n1 {"id":"m1","text":"which way?"}
  deliver n1>n2?
  deliver n1>n3?
  command n2 {"id":"m2","text":"left"}
  command n2 {"id":"m3","text":"no, right"}
  deliver n2>n3#2?
  settle ${DELIVERED_WITHIN_MS}ms
  `,
);

const conversationPlan = scriptedPlan(
  "a conversation waits for its first post",
  threeNodeScenario,
  `
  command n1 {"id":"m1","text":"where?"}
  deliver n1>n2?
  command n2 {"id":"m2","text":"at the bridge"}
  deliver n2>n1?
  command n1 {"id":"m3","text":"which one?"}
  deliver n1>n3#2?
  deliver n2>n3?
  settle ${DELIVERED_WITHIN_MS}ms
  `,
);

/** n4 gets the answer when it has only the question that n3 read last. */
const twoCausesPlan = scriptedPlan(
  "one answer to two questions",
  { ...threeNodeScenario, nodes: ["n1", "n2", "n3", "n4"] },
  `
  command n1 {"id":"m1","text":"where?"}
  command n2 {"id":"m2","text":"when?"}
  deliver n1>n3?
  deliver n2>n3?
  command n3 {"id":"m3","text":"here and now"}
  deliver n2>n4?
  deliver n3>n4?
  settle ${DELIVERED_WITHIN_MS}ms
  `,
);

/** The public checks: scripts and some random runs. */
export const suite: Suite = {
  slug: "causal-broadcast",
  exports: EXPORTS,
  world: WORLD,
  checks: [
    {
      name: "everybody-delivers",
      promise: "Every node delivers every post.",
      monitor: everyPostDelivered,
      plans: [
        onePostPlan,
        answerFirstPlan,
        reorderedPostsPlan,
        lateCopyPlan,
        reversedPostsPlan,
        waitingCopyPlan,
        twoAuthorsPlan,
        conversationPlan,
        randomPostsPlan,
      ],
    },
    {
      name: "once",
      promise: "No node delivers a post twice.",
      monitor: () => exactlyOnce({ read: readDeliveredPostId, verb: "delivered" }),
      plans: [duplicatedPostPlan, lateCopyPlan, waitingCopyPlan, randomPostsPlan],
    },
    {
      name: "order-of-writing",
      promise: "Posts of one author are delivered in the order in which they were written.",
      monitor: fifoOrder,
      plans: [reorderedPostsPlan, reversedPostsPlan, twoAuthorsPlan, randomPostsPlan],
    },
    {
      name: "causes-first",
      promise: "A post is never delivered before one that its author had already seen.",
      monitor: causalOrder,
      plans: [answerFirstPlan, twoCausesPlan, randomPostsPlan],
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
