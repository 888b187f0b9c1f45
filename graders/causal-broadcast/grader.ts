// hidden: truthlab-hidden-7f3a
import {
  ADVERSARIAL_NODE_IDS,
  type Check,
  exactlyOnce,
  type FaultProfile,
  type Moment,
  type Monitor,
  NO_FAULTS,
  type NodeId,
  type Observation,
  type Plan,
  planLongHistory,
  type PlannedCommand,
  planPct,
  planSearch,
  planSwarm,
  planWalks,
  type Random,
  type Scenario,
  scriptedPlan,
  type Suite,
  type Violation,
} from "@/engine/mod.ts";
import { skipIfTooLarge } from "@/engine/replicated/mod.ts";
import type { Post } from "@/exercises/causal-broadcast/api.ts";
import { EXPORTS } from "@/exercises/causal-broadcast/examples.ts";
import {
  causalOrder,
  DELIVERED_WITHIN_MS,
  everyPostDelivered,
  fifoOrder,
  readDeliveredPostId,
  spawn,
} from "@/exercises/causal-broadcast/posts.ts";
import { WORLD } from "@/exercises/causal-broadcast/world.ts";

// ---- Networks ---------------------------------------------------------------------------------

/** Messages are delayed, duplicated and reordered, but never lost. */
const LATE_MESSAGE_FAULTS: FaultProfile = {
  ...NO_FAULTS,
  delayMs: [1, 30],
  slow: 0.3,
  slowMs: [20, 200],
  duplication: 0.1,
  // Clocks differ by up to 100 seconds, so they do not show which of two posts came first.
  clockStartMs: 100_000,
  clockDrift: 0.05,
};

/** One link is slower than every detour, so a post can arrive there after its answers. */
const SLOW_LINK_FAULTS: FaultProfile = {
  ...LATE_MESSAGE_FAULTS,
  slow: 0.1,
  links: { "n1>n3": { delayMs: [100, 400] }, "n2>n1": { delayMs: [50, 300] } },
};

/** The network also partitions in every way, and holds back messages until it recovers. */
const PARTITION_FAULTS: FaultProfile = {
  ...LATE_MESSAGE_FAULTS,
  partitionRate: 30,
  oneWay: 0.4,
  partial: 0.4,
  partitionMs: [50, 400],
  held: 1,
  pauseRate: 10,
  pauseMs: [20, 200],
};

/** Only a few texts, so that different posts often have the same one. */
const POST_TEXTS = ["yes", "no", "where?", "at the bridge"];

function createScenario(
  nodes: readonly NodeId[],
  postCount: number,
  faults: FaultProfile,
): Scenario {
  return {
    nodes,
    spawn,
    faults,
    commands: (random) => drawPosts(random, nodes, postCount),
    stepsMax: 400,
    settleMs: DELIVERED_WITHIN_MS,
  };
}

/** Draws posts, often several in a row by the same author. */
function drawPosts(random: Random, nodes: readonly NodeId[], postCount: number): PlannedCommand[] {
  const planned: PlannedCommand[] = [];
  // Shuffled, so that ids do not reveal the order of writing.
  const numbers = random.shuffle(Array.from({ length: postCount }, (_, index) => index + 1));
  let node = nodes[0];
  let atMs = 0;
  for (const number of numbers) {
    if (random.chance(0.6)) node = random.pick(nodes);
    atMs += random.between(0, 30);
    const body: Post = { id: `m${number}`, text: random.pick(POST_TEXTS) };
    const command = { id: `c${number}`, client: "user", body: body as never };
    planned.push({ atMs, node, command });
  }
  return planned;
}

// ---- Scripts ----------------------------------------------------------------------------------

const THREE_NODES = ["n1", "n2", "n3"];
const FOUR_NODES = ["n1", "n2", "n3", "n4"];

/**
 * Creates a plan from a script. The verb `post` writes a post. All other lines are optional, since
 * programs may send other messages.
 */
function createPostPlan(name: string, nodes: readonly NodeId[], lines: string): Plan {
  const scriptLines = lines.split("\n").filter((line) => line.trim() !== "").map((line) => {
    const [verb, ...rest] = line.trim().split(/\s+/);
    if (verb === "#") return line;
    if (verb !== "post") return `${line}?`;
    const [node, id, ...text] = rest;
    // A post as JSON, for texts that contain spaces or special characters.
    if (id.startsWith("{")) return `command ${line.trim().slice("post ".length)}`;
    return `command ${node} ${JSON.stringify({ id, text: text.join(" ") })}`;
  });
  const scenario = { ...createScenario(nodes, 0, NO_FAULTS), commands: undefined };
  return scriptedPlan(
    name,
    scenario,
    [...scriptLines, `settle ${DELIVERED_WITHIN_MS}ms`].join("\n"),
  );
}

/** Returns script lines that deliver a message, such as `n1>n2#3`. The solution's has this post. */
function scriptArrival(message: string, id: string): string {
  const [, receiver] = message.split(/[>#]/);
  return `deliver ${message}\n# @expect ${receiver} deliver {"message":{"post":{"id":"${id}"}}}`;
}

/** Creates a plan in which one post answers concurrent questions, and arrives before one of them. */
function planAnswerToMany(countInWords: string, count: number, late: NodeId): Plan {
  const nodes = Array.from({ length: count + 2 }, (_, index) => `n${index + 1}`);
  const askers = nodes.slice(0, count);
  const [author, reader] = nodes.slice(count);
  return createPostPlan(
    `an answer to ${countInWords} questions, and that of ${late} is late`,
    nodes,
    `
    ${askers.map((node) => `post ${node} m${node} who?`).join("\n")}
    ${askers.map((node) => `deliver ${node}>${author}`).join("\n")}
    post ${author} m${count + 1} all of you
    # A program that forwards the questions sends the answer after them.
    deliver ${author}>${reader}#${count + 1}
    ${scriptArrival(`${author}>${reader}`, `m${count + 1}`)}
    ${askers.filter((node) => node !== late).map((node) => `deliver ${node}>${reader}`).join("\n")}
    deliver ${late}>${reader}
    `,
  );
}

/**
 * Returns script lines in which almost five minutes pass. Then n2 writes a post, which reaches n3
 * in this message, and timers of n3 fire. A program that gives up on missing posts or forgets
 * delivered ones after some time does so now.
 */
function scriptLongSilence(message: string): string {
  return `
    wait 290000ms
    post n2 m9 anybody there?
    await n2 > n3
    ${scriptArrival(message, "m9")}
    ${"timeout n3\n".repeat(3)}
  `;
}

const SCRIPTED_PLANS: readonly Plan[] = [
  createPostPlan("one post", THREE_NODES, `post n2 m1 hello`),
  // The network may duplicate any message, because a sender cannot know whether it arrived.
  createPostPlan(
    "the same message twice, and again later",
    THREE_NODES,
    `
    post n1 m1 yes
    duplicate n1>n2
    duplicate n1>n2
    deliver n1>n2
    deliver n1>n2
    post n2 m2 no
    ${scriptArrival("n1>n2", "m1")}
    deliver n2>n1
    deliver n1>n3
    `,
  ),
  createPostPlan(
    "the second post overtakes the first",
    THREE_NODES,
    `
    post n1 m1 left
    post n1 m2 right
    deliver n1>n2#2
    deliver n1>n2 all
    # @expect n2 deliver {"message":{"post":{"id":"m1"}}}
    deliver n1>n3 all
    `,
  ),
  createPostPlan(
    "three posts in reverse",
    THREE_NODES,
    `
    post n1 m1 one
    post n1 m2 two
    post n1 m3 three
    ${scriptArrival("n1>n2#3", "m3")}
    ${scriptArrival("n1>n2#2", "m2")}
    ${scriptArrival("n1>n2", "m1")}
    `,
  ),
  // m2 depends on m1 but arrives first (Birman, Schiper and Stephenson, 1991, section 5).
  createPostPlan(
    "the answer arrives before its question",
    THREE_NODES,
    `
    post n1 m1 where?
    deliver n1>n2
    post n2 m2 at the bridge
    ${scriptArrival("n2>n3", "m2")}
    deliver n1>n3
    deliver n2>n1
    `,
  ),
  createPostPlan(
    "a chain of four arrives backwards",
    FOUR_NODES,
    `
    post n1 m1 who?
    deliver n1>n2
    post n2 m2 what?
    deliver n2>n3
    deliver n1>n3
    post n3 m3 why?
    ${scriptArrival("n3>n4", "m3")}
    ${scriptArrival("n2>n4", "m2")}
    ${scriptArrival("n1>n4", "m1")}
    `,
  ),
  createPostPlan(
    "an answer to two questions, and one of them is late",
    FOUR_NODES,
    `
    post n1 m1 tea?
    post n2 m2 milk?
    deliver n1>n3
    deliver n2>n3
    post n3 m3 both
    deliver n3>n4
    deliver n2>n4
    deliver n3>n2
    deliver n3>n1
    deliver n2>n1
    deliver n1>n4
    deliver n1>n2
    `,
  ),
  createPostPlan(
    "everybody at once, twice",
    THREE_NODES,
    `
    post n1 m1 yes
    post n2 m2 yes
    post n3 m3 yes
    deliver n1>n2
    deliver n2>n1
    post n1 m4 no
    post n2 m5 no
    post n3 m6 no
    deliver n2>n3 all
    deliver n1>n3 all
    deliver n3>n1 all
    deliver n3>n2 all
    `,
  ),
  createPostPlan(
    "the largest small backlog",
    THREE_NODES,
    Array.from({ length: WORLD.values.backlog.max }, (_, index) => `post n1 m${index + 1} yes`)
      .join("\n"),
  ),
  // Texts that a program might treat as missing, or trim.
  createPostPlan(
    "texts of few letters",
    THREE_NODES,
    `
    post n1 {"id":"m1","text":""}
    post n2 {"id":"m2","text":" "}
    post n3 {"id":"m3","text":"0"}
    post n1 {"id":"m4","text":" Null: \\n m1, n1|m2 "}
    `,
  ),
  // The eleventh post of n1 must not be confused with the first of n11.
  createPostPlan(
    "eleven posts of n1, and one of n11",
    ["n1", "n11", "n2"],
    `
    post n11 m12 yes
    deliver n11>n2
    ${Array.from({ length: 11 }, (_, index) => `post n1 m${index + 1} no`).join("\n")}
    deliver n1>n2 all
    `,
  ),
  // The same two posts, but n2 must hold both back: one arrives before the post that it answers,
  // and the other before the tenth post of n1.
  createPostPlan(
    "eleven posts of n1 and one of n11, and both wait",
    ["n1", "n11", "n2", "n3"],
    `
    post n3 m0 where?
    deliver n3>n11
    post n11 m12 yes
    deliver n11>n2
    ${Array.from({ length: 11 }, (_, index) => `post n1 m${index + 1} no`).join("\n")}
    ${"deliver n1>n2\n".repeat(9)}
    ${scriptArrival("n1>n2#11", "m11")}
    deliver n3>n2
    ${scriptArrival("n1>n2", "m10")}
    `,
  ),
  // A program that sends only some causes of a post may leave out the first, the last or others.
  ...["n1", "n5"].map((late) => planAnswerToMany("five", 5, late)),
  ...["n1", "n4", "n7"].map((late) => planAnswerToMany("seven", 7, late)),
  createPostPlan(
    "the first of three posts is minutes late",
    THREE_NODES,
    `
    post n2 m1 left
    await n2 > n3
    post n2 m2 right
    await n2 > n3
    ${scriptArrival("n2>n3#2", "m2")}
    ${scriptLongSilence("n2>n3#3")}
    `,
  ),
  createPostPlan(
    "a question is minutes late",
    THREE_NODES,
    `
    post n1 m1 where?
    await n1 > n2
    deliver n1>n2
    post n2 m2 here
    await n2 > n3
    deliver n2>n3
    ${scriptLongSilence("n2>n3")}
    `,
  ),
  createPostPlan(
    "a copy is minutes late",
    THREE_NODES,
    `
    post n2 m1 yes
    await n2 > n3
    duplicate n2>n3
    deliver n2>n3
    ${scriptLongSilence("n2>n3#3")}
    `,
  ),
  // A chain with one post per node, in which each post is a cause of all later ones.
  ...ADVERSARIAL_NODE_IDS.map((names, index) =>
    createPostPlan(
      `nodes with numbers of many sizes, ${index + 1}`,
      names,
      names.map((node, place) =>
        `post ${node} m${place} yes\ndeliver ${node}>${names[(place + 1) % names.length]}`
      ).join("\n"),
    )
  ),
  createPostPlan(
    "two posts after one that was read",
    THREE_NODES,
    `
    post n1 m1 where?
    deliver n1>n2
    post n2 m2 here
    post n2 m3 or there
    deliver n2>n3#2
    deliver n2>n3 all
    # @expect n3 deliver {"message":{"post":{"id":"m2"}}}
    deliver n1>n3
    `,
  ),
];

/** More posts than fit into a buffer of 100 or 256. */
const WAITING_POSTS = 260;

/** Many answers wait for one question. A copy of that question arrives after all of them. */
const LARGE_BACKLOG_PLAN = skipIfTooLarge(createPostPlan(
  "many posts wait for a late one",
  THREE_NODES,
  `
  post n1 m0 where?
  duplicate n1>n2
  deliver n1>n2
  ${
    Array.from({ length: WAITING_POSTS }, (_, index) => `post n2 m${index + 1} here\ndeliver n2>n3`)
      .join("\n")
  }
  ${scriptArrival("n1>n3", "m0")}
  ${scriptArrival("n1>n2", "m0")}
  `,
));

/** More posts than fit into a batch of 32 or 64. */
const BURST_POSTS = 70;

/**
 * n3 hears from n2 before any of n1's burst arrives. The run is long enough to show a program that
 * stops halfway through its backlog.
 */
const BURST_PLAN = skipIfTooLarge(createPostPlan(
  "many posts at once, and an answer",
  THREE_NODES,
  `
  pause n3
  ${Array.from({ length: BURST_POSTS }, (_, index) => `post n1 m${index + 1} ${index}`).join("\n")}
  run 300ms
  post n1 m${BURST_POSTS + 1} where?
  run 300ms
  post n2 m0 here
  run 300ms
  resume n3
  deliver n2>n3 all
  # @expect n3 deliver {"message":{"post":{"id":"m0"}}}
  settle ${DELIVERED_WITHIN_MS}ms
  `,
));

/** Knows which posts a node has not delivered yet. */
class UndeliveredPosts {
  readonly open = new Set<string>();

  constructor(readonly reader: NodeId) {}

  observe({ node }: Moment, observation: Observation): void {
    if (observation.kind === "command") this.open.add((observation.command.body as Post).id);
    if (observation.kind === "apply" && node === this.reader) {
      this.open.delete(readDeliveredPostId(observation) ?? "");
    }
  }
}

/** Unlike in the large backlog, the node that gets the old copy has received all later posts. */
const LONG_HISTORY_PLAN = planLongHistory(
  "the first post arrives again after many others",
  { nodes: ["n1", "n2"], spawn, stepsMax: 400, settleMs: DELIVERED_WITHIN_MS },
  {
    commands: Array.from(
      { length: WORLD.commands.countMax },
      (_, index) => `command n1 {"id":"m${index + 1}","text":"yes"}`,
    ),
    waitMsMax: DELIVERED_WITHIN_MS,
    ending: "",
    createLog: () => new UndeliveredPosts("n2"),
  },
);

// ---- Random runs and searches -----------------------------------------------------------------

const SWARM_PLAN = planSwarm(WORLD, {
  work: 50_000,
  setUp: (nodes) => ({ nodes, spawn }),
  createClients: ({ scenario: { nodes }, random, values, pickNode }) => {
    // In some runs a few nodes write all posts, so that their counts get large.
    const authorCount = random.chance(0.3) ? random.between(1, 2) : nodes.length;
    const authors = random.shuffle(nodes).slice(0, authorCount);
    const { id, text } = WORLD.values;
    return {
      next: () => ({
        node: pickNode(authors),
        body: { id: values.text(id), text: values.text(text) },
      }),
    };
  },
  recovery: { steadyCommandsMax: 12 },
});

const PLANS: readonly Plan[] = [
  ...SCRIPTED_PLANS,
  planWalks("a late network", createScenario(THREE_NODES, 8, LATE_MESSAGE_FAULTS), 20),
  planWalks("a slow link", createScenario(THREE_NODES, 8, SLOW_LINK_FAULTS), 20),
  planWalks("many nodes", createScenario([...FOUR_NODES, "n5", "n6"], 10, LATE_MESSAGE_FAULTS), 8),
  planWalks("a network that splits", createScenario(FOUR_NODES, 14, PARTITION_FAULTS), 12),
  planWalks(
    "two nodes that write a lot",
    createScenario(["n1", "n2"], 26, LATE_MESSAGE_FAULTS),
    5,
  ),
  planPct("by priority", createScenario(FOUR_NODES, 5, NO_FAULTS), { runs: 30, depth: 3 }),
  BURST_PLAN,
  LARGE_BACKLOG_PLAN,
  LONG_HISTORY_PLAN,
  SWARM_PLAN,
];

function planPost(node: NodeId, index: number): PlannedCommand {
  const body: Post = { id: `m${index + 1}`, text: "yes" };
  return { atMs: 0, node, command: { id: `c${index + 1}`, client: "user", body: body as never } };
}

/** Every order in which posts can be written, delivered and duplicated. */
const SEARCH_PLANS: readonly Plan[] = [
  planSearch("every order of two posts and an answer", createScenario(THREE_NODES, 0, NO_FAULTS), {
    bounds: { timeouts: 2, duplicates: 1 },
    boundsInWords: "posts by n1, n2 and n1 again, two timeouts, one doubled message",
    commands: ["n1", "n2", "n1"].map(planPost),
    statesMax: 20_000,
  }),
  planSearch("every order of one post each", createScenario(THREE_NODES, 0, NO_FAULTS), {
    bounds: { timeouts: 2, duplicates: 0 },
    boundsInWords: "posts by n1, n2, n3 and n1 again, two timeouts",
    commands: ["n1", "n2", "n3", "n1"].map(planPost),
    statesMax: 20_000,
  }),
];

// ---- Monitors ---------------------------------------------------------------------------------

/** Checks that nodes deliver only posts that were written, with the same text. */
class OnlyWrittenPosts implements Monitor {
  readonly writtenTexts = new Map<string, string>();
  hasSeenDelivery = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "command") {
      const { id, text } = observation.command.body as Post;
      this.writtenTexts.set(id, text);
    }
    if (observation.kind !== "apply") return;
    this.hasSeenDelivery = true;
    const id = readDeliveredPostId(observation);
    if (id === undefined) {
      return {
        message: `At step ${step}, ${node} delivered something that is not a post with an id.`,
        steps: [step],
        nodes: [node],
      };
    }
    const { text } = observation.command as { text?: unknown };
    const writtenText = this.writtenTexts.get(id);
    if (writtenText !== undefined && writtenText === text) return;
    const fault = writtenText === undefined
      ? ", which nobody had written"
      : ` with the text ${JSON.stringify(text)} instead of ${JSON.stringify(writtenText)}`;
    return {
      message: `At step ${step}, ${node} delivered ${id}${fault}.`,
      steps: [step],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenDelivery;
  }
}

/** Checks that nodes number their deliveries 1, 2, 3 and so on. */
class NumberedDeliveries implements Monitor {
  readonly lastDeliveries = new Map<NodeId, { place: number; step: number }>();

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "apply") return;
    const lastDelivery = this.lastDeliveries.get(node);
    const expectedPlace = (lastDelivery?.place ?? 0) + 1;
    if (observation.index === expectedPlace) {
      this.lastDeliveries.set(node, { place: expectedPlace, step });
      return;
    }
    const steps = [...new Set([lastDelivery?.step ?? step, step])];
    return {
      message: `At step ${step}, ${node} called apply with place ${observation.index} instead of ` +
        `${expectedPlace} for its ${lastDelivery === undefined ? "first" : "next"} delivery.`,
      steps,
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.lastDeliveries.size > 0;
  }
}

// ---- Checks -----------------------------------------------------------------------------------

/** Creates a check with all random runs and searches. */
const createCheck = (
  name: string,
  promise: string,
  monitor: Check["monitor"],
): Check => ({ name, promise, monitor, plans: [...PLANS, ...SEARCH_PLANS] });

export const suite: Suite = {
  slug: "causal-broadcast",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "everybody-delivers": "one post",
      "order-of-writing": "the second post overtakes the first",
    },
    otherBasicWork: {
      "everybody-delivers": "one post",
      "causes-first": "the answer arrives before its question",
    },
    safetyRules: ["only-posts", "once", "order-of-writing", "causes-first"],
  },
  // The results appear in this order, so the checks that help learners most come first.
  checks: [
    createCheck(
      "only-posts",
      "Nodes deliver only posts that were written, and deliver them unchanged.",
      () => new OnlyWrittenPosts(),
    ),
    createCheck(
      "numbered",
      "A node numbers its deliveries 1, 2, 3 and so on.",
      () => new NumberedDeliveries(),
    ),
    createCheck(
      "once",
      "No node delivers a post twice.",
      () => exactlyOnce({ read: readDeliveredPostId, verb: "delivered" }),
    ),
    createCheck(
      "order-of-writing",
      "Posts of one author are delivered in the order in which they were written.",
      fifoOrder,
    ),
    createCheck(
      "causes-first",
      "A post is never delivered before one that its author had already seen.",
      causalOrder,
    ),
    {
      name: "everybody-delivers",
      promise: "Every node delivers every post.",
      monitor: everyPostDelivered,
      plans: PLANS,
    },
  ],
};
