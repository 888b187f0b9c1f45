// hidden: truthlab-hidden-7f3a
import { type FaultProfile, planWalks, scriptedPlan, type Suite } from "@/engine/mod.ts";
import { EXPORTS, WATCHED_PROFILE } from "@/lib/judging/mod.ts";
import { createCheck, createClusterScenario } from "@/exercises/judge-election/cluster.ts";
import { DoubleVotingRaft, Raft } from "@/exercises/judge-election/raft.ts";
import { WORLD } from "@/exercises/judge-election/world.ts";
import { interludePlan, longRunPlans, similarTermsPlan, swarmPlan } from "./drawn_runs.ts";

const FAULTS: FaultProfile = { ...WATCHED_PROFILE, crashRate: 15 };

const FOUR_NODES = ["n1", "n2", "n3", "n4"];

// ---- Wrong programs ---------------------------------------------------------------------------

/** Forgets its vote when it crashes. */
class RaftWithoutSavedVote extends Raft {
  protected override load(): void {
    super.load();
    this.votedFor = null;
  }
}

/** Forgets everything when it crashes, so terms start at 1 again. */
class RaftWithoutDisk extends Raft {
  protected override load(): void {}
}

/** Counts votes from its earlier elections. */
class OldVoteCountingRaft extends Raft {
  protected override isVoteValid(): boolean {
    return true;
  }
}

/** Becomes the leader with half of the votes, which two candidates can get in a cluster of four. */
class HalfMajorityRaft extends Raft {
  protected override isElected(): boolean {
    return this.votes.size * 2 >= this.context.peers.length + 1;
  }
}

// ---- Unusual correct programs -----------------------------------------------------------------

/** Skips terms: each election increases the term by 10. */
class TermSkippingRaft extends Raft {
  protected override nextTerm(): number {
    return this.term + 10;
  }
}

/** A leader that sometimes stops sending heartbeats for no reason. */
class ResigningRaft extends Raft {
  override onTimer(name: string): void {
    if (name === "election" || this.context.random() < 0.7) super.onTimer(name);
  }
}

// ---- Runs -------------------------------------------------------------------------------------

const correctScenario = createClusterScenario(Raft);

const leadersChangePlan = scriptedPlan(
  "three leaders in turn",
  correctScenario,
  `
  timeout n1
  deliver all
  crash n1
  timeout n2
  deliver all
  restart n1
  crash n2
  timeout n1
  timeout n1
  deliver all
  # @expect n1 send {"message":{"type":"AppendEntries","term":3}}
  `,
);

const longTermPlan = scriptedPlan(
  "a long term",
  correctScenario,
  "timeout n1\ndeliver all\nrun 300ms",
);

const oldLeaderPlan = scriptedPlan(
  "an old leader goes on",
  correctScenario,
  `
  timeout n3
  deliver all
  partition n3 | n1 n2
  timeout n1
  deliver all
  timeout n3
  timeout n1
  timeout n3
  # @expect n1 send {"message":{"type":"AppendEntries","term":2}}
  # @expect n3 send {"message":{"type":"AppendEntries","term":1}}
  `,
);

const splitVotePlan = scriptedPlan(
  "two candidates in one term",
  correctScenario,
  `
  timeout n1
  timeout n2
  timeout n3
  deliver all
  timeout n2
  deliver all
  # @expect n2 send {"message":{"type":"AppendEntries","term":2}}
  `,
);

/** n3 votes for both candidates, but its vote for n1 gets lost. */
const doubleVotePlan = scriptedPlan(
  "votes for two candidates, and one leader",
  createClusterScenario(DoubleVotingRaft),
  `
  timeout n1
  timeout n2
  deliver n1>n3
  deliver n2>n3
  drop n3>n1
  deliver n3>n2
  timeout n2
  # @expect n3 send {"to":"n2","message":{"voteGranted":true}}
  # @expect n2 send {"message":{"type":"AppendEntries","term":1}}
  `,
);

/** n3 votes for n1, crashes, and votes for n2 in the same term. */
const forgottenVotePlan = scriptedPlan(
  "a vote is forgotten",
  createClusterScenario(RaftWithoutSavedVote),
  `
  timeout n1
  deliver n1>n3
  deliver n3>n1
  crash n3
  restart n3
  timeout n2
  deliver n2>n3
  deliver n3>n2
  # @expect n2 note {"label":"your monitor says"}
  `,
);

/** n1 leads term 2 with a vote of term 1, and n3 with a vote of term 2. */
const lateVotePlan = scriptedPlan(
  "a vote comes too late",
  createClusterScenario(OldVoteCountingRaft),
  `
  timeout n1
  deliver n1>n2
  timeout n1
  deliver n2>n1
  timeout n3
  timeout n3
  deliver n3>n2 all
  deliver n2>n3 all
  # @expect n3 note {"label":"your monitor says"}
  `,
);

/** n1 leads terms 1 and 3, and n2 leads term 2. After a power failure, n3 leads term 1 again. */
const powerFailurePlan = scriptedPlan(
  "terms begin again",
  createClusterScenario(RaftWithoutDisk),
  `
  timeout n1
  deliver all
  timeout n2
  deliver all
  timeout n1
  deliver all
  crash n1
  crash n2
  crash n3
  restart n2
  restart n3
  timeout n3
  deliver all
  # @expect n3 note {"label":"your monitor says"}
  `,
);

/** n3 votes for n1, and n4 for n2. */
const twoHalvesPlan = scriptedPlan(
  "two candidates with two votes each",
  createClusterScenario(HalfMajorityRaft, { nodes: FOUR_NODES }),
  `
  timeout n1
  timeout n2
  deliver n1>n3
  deliver n2>n4
  deliver n3>n1
  deliver n4>n2
  # @expect n2 note {"label":"your monitor says"}
  `,
);

const votesForAllPlan = planWalks(
  "votes for everybody",
  createClusterScenario(DoubleVotingRaft, { faults: FAULTS }),
  20,
);

const halfOfVotesPlan = planWalks(
  "half of the votes",
  createClusterScenario(HalfMajorityRaft, { faults: FAULTS, nodes: FOUR_NODES }),
  8,
);

/**
 * Each check has a run with a broken promise, so a monitor that never reports anything gets no
 * points.
 */
export const suite: Suite = {
  slug: "judge-election",
  exports: EXPORTS,
  world: WORLD,
  scoring: {
    basicWork: {
      "long-term": "a long term",
      "half": "two candidates with two votes each",
    },
    safetyRules: "all",
  },
  checks: [
    createCheck(
      "long-term",
      "The monitor distinguishes a second message of a leader from a second leader.",
      [
        longTermPlan,
        forgottenVotePlan,
      ],
    ),
    createCheck(
      "next-leader",
      "The monitor distinguishes the leader of a new term from a second leader of the same term.",
      [
        leadersChangePlan,
        forgottenVotePlan,
      ],
    ),
    createCheck(
      "old-leader",
      "The monitor distinguishes an old leader from a second leader of the same term.",
      [
        oldLeaderPlan,
        lateVotePlan,
      ],
    ),
    createCheck("candidates", "The monitor distinguishes candidates from leaders.", [
      splitVotePlan,
      twoHalvesPlan,
      halfOfVotesPlan,
    ]),
    createCheck("votes-twice", "The monitor distinguishes a second vote from a second leader.", [
      doubleVotePlan,
      forgottenVotePlan,
    ]),
    createCheck(
      "correct",
      "The monitor distinguishes correct clusters from those with two leaders in a term.",
      [
        planWalks("a correct cluster", createClusterScenario(Raft, { faults: FAULTS }), 8),
        planWalks(
          "leaders that resign",
          createClusterScenario(ResigningRaft, { faults: FAULTS }),
          4,
        ),
        planWalks(
          "terms left out",
          createClusterScenario(TermSkippingRaft, { faults: FAULTS }),
          4,
        ),
        planWalks(
          "a correct cluster of four",
          createClusterScenario(Raft, { faults: FAULTS, nodes: FOUR_NODES }),
          4,
        ),
        votesForAllPlan,
        similarTermsPlan,
        interludePlan,
        ...longRunPlans,
        swarmPlan,
      ],
    ),
    createCheck("votes-for-all", "The monitor reports a cluster whose nodes vote for everybody.", [
      votesForAllPlan,
    ]),
    createCheck(
      "forgets-vote",
      "The monitor reports a cluster whose nodes forget votes in a crash.",
      [
        forgottenVotePlan,
      ],
    ),
    createCheck("old-votes", "The monitor reports a cluster whose candidates count old votes.", [
      lateVotePlan,
    ]),
    createCheck("half", "The monitor reports a cluster of four in which two votes are enough.", [
      twoHalvesPlan,
      halfOfVotesPlan,
    ]),
    createCheck("old-term", "The monitor reports a second leader in an old term.", [
      powerFailurePlan,
      planWalks("nothing saved", createClusterScenario(RaftWithoutDisk, { faults: FAULTS }), 8),
    ]),
  ],
};
