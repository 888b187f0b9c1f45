import {
  CalmPeriod,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Violation,
} from "@/engine/mod.ts";
import { RAFT_TIMING } from "@/engine/raft/mod.ts";
import { type ElectionProperty, type ElectionScenario, readMessage } from "./cluster.ts";
import { LeaderAgreement } from "./leader_agreement.ts";
import { LoneLeader } from "./lone_leader.ts";

/**
 * Checks that a leader's heartbeats prevent elections, in runs without faults, once all nodes
 * follow the same leader. A follower may start an election after `electionMsMin`, so the leader
 * must not let it wait any longer. Elections that start too early are reported by another check.
 */
export const STABLE_LEADER: ElectionProperty = {
  name: "keeps-leader",
  promise:
    "Without faults, elections come to an end, and the leader's heartbeats prevent new ones.",
  watch: (scenario) => scenario.nodes.length === 1 ? new LoneLeader() : new StableLeader(scenario),
};

const { answerMsMax, electionMsMin, heartbeatMsMax } = RAFT_TIMING;

/**
 * A leader may resign if it has had no answers. So one that led during the faults is judged only
 * after this time, which is enough for two heartbeats and their answers.
 */
const RESIGNING_MS = 2 * (heartbeatMsMax + answerMsMax);

class StableLeader implements Monitor {
  readonly leaderAgreement: LeaderAgreement;
  calm = CalmPeriod.NONE;
  hadAgreement = false;
  /** By node: when it last received AppendEntries. */
  readonly lastHeartbeatsMs = new Map<NodeId, number>();
  /** No follower last heard from the leader earlier, so most observations need not look at them. */
  oldestHeardMs = -Infinity;
  hasTimedSilence = false;

  constructor(scenario: ElectionScenario) {
    this.leaderAgreement = new LeaderAgreement(scenario);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const violation = this.hadAgreement ? this.findSilence(moment) : undefined;
    if (violation !== undefined) return violation;
    this.calm = moment.calm;
    if (observation.kind === "deliver" && readMessage(observation.message)?.kind === "append") {
      this.lastHeartbeatsMs.set(moment.node, moment.timeMs);
    }
    this.leaderAgreement.observe(moment, observation);
    this.hadAgreement = this.leaderAgreement.isComplete;
  }

  hasJudged(): boolean {
    return this.hasTimedSilence;
  }

  private findSilence({ timeMs }: Moment): Violation | undefined {
    if (this.calm.countMs(this.oldestHeardMs, timeMs) <= electionMsMin) return;
    this.oldestHeardMs = timeMs;
    const { leader, lastHeardSteps, term } = this.leaderAgreement;
    const { startStep, startMs } = this.calm;
    const judgedFromMs = leader!.step < startStep ? startMs + RESIGNING_MS : startMs;
    for (const [node, step] of lastHeardSteps) {
      const heardMs = this.lastHeartbeatsMs.get(node)!;
      this.oldestHeardMs = Math.min(this.oldestHeardMs, heardMs);
      const silentMs = this.calm.countMs(heardMs, timeMs);
      this.hasTimedSilence ||= heardMs >= judgedFromMs;
      if (heardMs < judgedFromMs || silentMs <= electionMsMin) continue;
      return {
        message:
          `${
            leader!.node
          } led term ${term}, but after step ${step} ${node} received nothing from ` +
          `it for more than ${electionMsMin} ms. After that time, a follower may start an election.`,
        steps: [step],
        nodes: [leader!.node, node],
      };
    }
  }
}
