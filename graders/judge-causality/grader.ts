// hidden: truthlab-hidden-7f3a
import {
  type FaultProfile,
  type NodeId,
  type Plan,
  type PlannedCommand,
  planWalks,
  type Random,
  type Scenario,
  scriptedPlan,
  type Suite,
} from "@/engine/mod.ts";
import { EXPORTS, WATCHED_PROFILE } from "@/lib/judging/mod.ts";
import { Forum, HastyForum, type Post } from "@/exercises/judge-causality/forum.ts";
import { createCheck, createForumScenario } from "@/exercises/judge-causality/posts.ts";
import { WORLD } from "@/exercises/judge-causality/world.ts";
import { longRunPlans, swarmPlan } from "./drawn_runs.ts";

// ---- Other programs ---------------------------------------------------------------------------

/** A forum with a mistake: a post waits only for the newest post that its author had seen. */
class NewestCauseForum extends Forum {
  protected override chooseCauses(): readonly string[] {
    return this.seen.slice(-1);
  }
}

/** A forum with a mistake: a post waits only for the oldest post that its author had seen. */
class OldestCauseForum extends Forum {
  protected override chooseCauses(): readonly string[] {
    return this.seen.slice(0, 1);
  }
}

/** A forum with a mistake: a post waits only for earlier posts of the same author. */
class AuthorOrderForum extends Forum {
  private written: readonly string[] = [];

  protected override chooseCauses(): readonly string[] {
    return this.written;
  }

  protected override write(own: Post): void {
    super.write(own);
    this.written = [...this.written, own.post];
  }
}

/** A correct forum that delivers a post again if it arrives again. */
class RepeatingForum extends Forum {
  override onMessage(from: NodeId, message: Post): void {
    if (this.seen.includes(message.post)) this.context.note("delivers", message.post);
    super.onMessage(from, message);
  }
}

/** The same with a mistake: a post waits for nothing. */
class HastyRepeatingForum extends RepeatingForum {
  protected override chooseCauses(): readonly string[] {
    return [];
  }
}

/** A correct forum that also delivers a user's own posts to her. */
class SelfDeliveringForum extends Forum {
  protected override write(post: Post): void {
    this.deliver(post);
  }
}

/** A forum that delivers every post at once, and then the newest post of its own user. */
class OwnPostOnTopForum extends HastyForum {
  private ownPost: string | undefined;

  protected override write(own: Post): void {
    super.write(own);
    this.ownPost = own.post;
  }

  protected override deliver(post: Post): void {
    super.deliver(post);
    if (this.ownPost !== undefined) this.context.note("delivers", this.ownPost);
  }
}

// ---- Runs -------------------------------------------------------------------------------------

const FAULTS: FaultProfile = { ...WATCHED_PROFILE, slow: 0.3, duplication: 0.15 };

const BUSY_SCENARIO_OPTIONS: Partial<Scenario> = {
  nodes: ["n1", "n2", "n3", "n4"],
  faults: FAULTS,
  commands: (random: Random): PlannedCommand[] =>
    Array.from({ length: 8 }, (_, index) => ({
      atMs: random.between(0, 300),
      command: { id: `c${index + 1}`, client: "user", body: `p${index + 1}` as never },
    })),
};

function createRandomPlan(name: string, Program: typeof Forum, runs = 8): Plan {
  return planWalks(name, createForumScenario(Program, BUSY_SCENARIO_OPTIONS), runs);
}

function createScriptedPlan(name: string, Program: typeof Forum, script: string): Plan {
  return scriptedPlan(name, createForumScenario(Program), script);
}

/** n1 writes a post, and then reads one of n2. n3 gets only the post of n1. */
const READ_LATER_SCRIPT = `
  command n1 "p1"
  command n2 "p2"
  deliver n2>n1
  deliver n1>n3
  command n3 "p3"
  deliver all
`;

/** n2 writes a post after it has seen two others. */
const ONLY_FIRST_CAUSE_SCRIPT = `
  command n1 "p1"
  deliver n1>n2
  command n1 "p2"
  deliver n1>n2
  command n2 "A1"
  deliver n1>n3
  deliver n2>n3
  # @expect n3 note {"label":"your monitor says"}
`;

/** The two causes have different authors, so n3 can have the second without the first. */
const ONLY_SECOND_CAUSE_SCRIPT = `
  command n1 "p1"
  deliver n1>n2
  command n3 "p2"
  deliver n3>n2
  command n2 "A1"
  deliver n2>n3
  # @expect n3 note {"label":"your monitor says"}
`;

const ANSWER_FIRST_SCRIPT = `
  command n2 "Q1"
  deliver n2>n1
  command n1 "A1"
  deliver n1>n3
  # @expect n3 note {"label":"your monitor says"}
`;

/** The author of the answer gets the question again, which stays a cause. */
const QUESTION_AGAIN_SCRIPT = `
  command n2 "Q1"
  duplicate n2>n1
  deliver n2>n1
  command n1 "A1"
  deliver n2>n1
  deliver n1>n3
  # @expect n3 note {"label":"your monitor says"}
`;

const SECOND_FIRST_SCRIPT = `
  command n2 "p1"
  command n2 "p2"
  drop n2>n1
  deliver n2>n1
  # @expect n1 note {"label":"your monitor says"}
`;

/** n1 reads p2 between its own posts. n3 gets both of those, but not p2. */
const READ_BETWEEN_SCRIPT = `
  command n1 "p1"
  command n2 "p2"
  deliver n2>n1
  command n1 "p3"
  deliver n1>n3 all
  # @expect n3 note {"label":"your monitor says"}
`;

const answerFirstPlan = createScriptedPlan(
  "an answer overtakes its question",
  HastyForum,
  ANSWER_FIRST_SCRIPT,
);
const secondFirstPlan = createScriptedPlan(
  "a second post without the first",
  HastyForum,
  SECOND_FIRST_SCRIPT,
);
const onlyFirstCausePlan = createScriptedPlan(
  "the second cause is missing",
  HastyForum,
  ONLY_FIRST_CAUSE_SCRIPT,
);
const concurrentPostsPlan = createRandomPlan("everything at once", HastyForum);

/**
 * Each check has a run with a broken promise, so a monitor that never reports anything gets no
 * points.
 */
export const suite: Suite = {
  slug: "judge-causality",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "concurrent": "two concurrent posts",
      "answer-first": "an answer overtakes its question",
    },
    safetyRules: "all",
  },
  checks: [
    createCheck(
      "read-later",
      "The monitor distinguishes what an author had read from what she reads later.",
      [
        createScriptedPlan("an author reads on", Forum, READ_LATER_SCRIPT),
        onlyFirstCausePlan,
      ],
    ),
    createCheck(
      "concurrent",
      "The monitor distinguishes concurrent posts from a question and its answer.",
      [
        createScriptedPlan("two concurrent posts", HastyForum, READ_LATER_SCRIPT),
        answerFirstPlan,
      ],
    ),
    createCheck(
      "correct",
      "The monitor distinguishes a correct forum from one that delivers posts too early.",
      [
        createRandomPlan("a correct forum", Forum),
        createRandomPlan("own posts delivered", SelfDeliveringForum),
        createScriptedPlan("a question comes again", HastyRepeatingForum, QUESTION_AGAIN_SCRIPT),
        concurrentPostsPlan,
        ...longRunPlans,
        swarmPlan,
      ],
    ),
    createCheck("again", "The monitor distinguishes a second delivery from an early one.", [
      createRandomPlan("posts delivered again", RepeatingForum),
      createScriptedPlan("an own post comes back", OwnPostOnTopForum, READ_BETWEEN_SCRIPT),
      secondFirstPlan,
    ]),
    createCheck(
      "answer-first",
      "The monitor reports an answer that is delivered before its question.",
      [
        answerFirstPlan,
        concurrentPostsPlan,
      ],
    ),
    createCheck("author-order", "The monitor reports an author's posts in the wrong order.", [
      secondFirstPlan,
    ]),
    createCheck("two-causes", "The monitor reports a post if any of its causes is missing.", [
      onlyFirstCausePlan,
      createScriptedPlan("the first cause is missing", HastyForum, ONLY_SECOND_CAUSE_SCRIPT),
      createRandomPlan("the newest cause", NewestCauseForum),
      createRandomPlan("the oldest cause", OldestCauseForum),
      createRandomPlan("the order of each author", AuthorOrderForum),
    ]),
  ],
};
