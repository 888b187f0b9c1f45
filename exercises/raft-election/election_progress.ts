import {
  type AwaitedCall,
  CalmPeriod,
  formatMs,
  type Moment,
  type Monitor,
  type NodeId,
  type Observation,
  type Progress,
  type Violation,
} from "@/engine/mod.ts";
import { joinNames, judgeEachCalm, RAFT_CALLS, RAFT_TIMING } from "@/engine/raft/mod.ts";
import type { ElectionProperty, ElectionScenario } from "./cluster.ts";
import { LeaderAgreement } from "./leader_agreement.ts";

/**
 * Checks that the nodes elect a leader after all faults have ended. The deadline is generous, since
 * several elections in a row can fail by chance.
 */
export const ELECTION_PROGRESS: ElectionProperty = {
  name: "progress",
  promise: "Soon after all faults have ended, all nodes follow one leader.",
  watch: (scenario) => judgeEachCalm(new ElectionProgress(scenario)),
};

const { progressMsMax, progressWords } = RAFT_TIMING;

class ElectionProgress implements Monitor {
  readonly leaderAgreement: LeaderAgreement;
  calm = CalmPeriod.NONE;
  /** True once the nodes have agreed in this calm period. */
  hasAgreed = false;
  /** By node: the step at which its clock last jumped. */
  readonly clockJumpSteps = new Map<NodeId, number>();

  constructor(readonly scenario: ElectionScenario) {
    this.leaderAgreement = new LeaderAgreement(scenario);
  }

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (moment.calm.startStep !== this.calm.startStep) this.startAfresh();
    this.calm = moment.calm;
    if (observation.kind === "skew") this.clockJumpSteps.set(moment.node, moment.step);
    this.leaderAgreement.observe(moment, observation);
    if (this.hasAgreed || moment.timeMs > this.calm.endMs) return;
    if (this.leaderAgreement.isComplete) this.hasAgreed = true;
    else if (this.calm.countMs(0, moment.timeMs) > progressMsMax) return this.createViolation();
  }

  finish(): Violation | undefined {
    if (!this.hasAgreed && this.calm.countMs(0) >= progressMsMax) return this.createViolation();
  }

  /** A single node agrees with itself, whatever it does. */
  hasJudged(): boolean {
    return this.hasAgreed && this.leaderAgreement.heartbeatStep > 0;
  }

  describeProgress(): Progress {
    return { recoveryMs: progressMsMax };
  }

  private startAfresh(): void {
    this.hasAgreed = false;
    this.leaderAgreement.elections.clear();
    this.leaderAgreement.collisions = 0;
  }

  private createViolation(): Violation {
    return {
      message: `There were no faults after step ${this.calm.startStep}, but in the next ` +
        `${formatMs(progressMsMax)} (${progressWords}), the nodes ` +
        `did not agree on a leader: ${this.describeDisagreement()}.${this.describeJumps()}`,
      steps: [...this.clockJumpSteps.values(), this.calm.startStep],
      nodes: this.scenario.nodes,
      label: "no agreement on a leader",
      idleNodes: [],
      awaited: this.findAwaited(),
    };
  }

  /** Returns undefined for two leaders in one term: no call is missing there. */
  private findAwaited(): AwaitedCall | undefined {
    const { leader, rival, elections, heartbeatStep } = this.leaderAgreement;
    const sinceStep = this.calm.startStep;
    if (rival !== undefined) return;
    if (leader !== undefined) {
      const [follower] = this.listUninformed(leader.node);
      return { ...RAFT_CALLS.send(follower, "AppendEntries"), nodes: [leader.node], sinceStep };
    }
    if (elections.size === 0) return { ...RAFT_CALLS.election, nodes: [], sinceStep };
    return {
      ...RAFT_CALLS.heartbeat,
      nodes: [],
      sinceStep: Math.max(sinceStep, heartbeatStep + 1),
    };
  }

  private listUninformed(leader: NodeId): NodeId[] {
    const { scenario: { nodes, scriptedPeers }, leaderAgreement: { lastHeardSteps } } = this;
    return nodes.filter((node) =>
      node !== leader && !scriptedPeers.includes(node) && !lastHeardSteps.has(node)
    );
  }

  private describeJumps(): string {
    if (this.clockJumpSteps.size === 0) return "";
    const jumpsText = joinNames(
      [...this.clockJumpSteps].map(([node, step]) => `${node} (step ${step})`),
    );
    return ` Before that, the clock jumped on ${jumpsText}: measure timeouts with setTimer, not with now().`;
  }

  private describeDisagreement(): string {
    const { scenario: { nodes, scriptedPeers }, leaderAgreement: agreement } = this;
    const { leader, term, elections, rival } = agreement;
    if (rival !== undefined) {
      return `${leader?.node} and ${rival} both sent AppendEntries for term ${term}`;
    }
    const learnerNodes = nodes.filter((node) => !scriptedPeers.includes(node));
    if (leader !== undefined) {
      const uninformed = joinNames(this.listUninformed(leader.node));
      return `${leader.node} led term ${term}, but ${uninformed} received no AppendEntries from it`;
    }
    if (elections.size === 0) return `${joinNames(learnerNodes)} sent no valid RequestVote`;
    const electionCounts = learnerNodes.map((node) => {
      const { times, term } = elections.get(node) ?? { times: 0, term: 0 };
      if (times === 0) return `${node} started no election`;
      return times === 1
        ? `${node} started an election only in term ${term}`
        : `${node} started ${times} elections`;
    });
    const total = [...elections.values()].reduce((sum, { times }) => sum + times, 0);
    const hasOftenCollided = 4 * agreement.collisions > total;
    return joinNames(electionCounts) + (hasOftenCollided ? ", most of them at the same time" : "");
  }
}
