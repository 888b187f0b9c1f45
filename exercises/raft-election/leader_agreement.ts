import type { Moment, NodeId, Observation } from "@/engine/mod.ts";
import { type ElectionScenario, readMessage } from "./cluster.ts";

/**
 * Two elections that start less than this time apart count as a collision, since each takes votes
 * from the other.
 */
const COLLISION_MS_MAX = 10;

/** Determines from the messages whether all nodes follow the same leader. */
export class LeaderAgreement {
  /** The highest term in any message. */
  term = 0;
  /** The leader of this term, once it has sent a heartbeat. */
  leader: { readonly node: NodeId; readonly step: number } | undefined;
  /** A second node that acts as leader of this term. `isComplete` is then false. */
  rival: NodeId | undefined;
  /** By node: the step at which it last received a heartbeat of this leader in this term. */
  readonly lastHeardSteps = new Map<NodeId, number>();
  /** By node: number of elections that it has started, and the term and time of the last one. */
  readonly elections = new Map<NodeId, { term: number; times: number; ms: number }>();
  /** Number of elections that collided with one of another node. */
  collisions = 0;
  /** The last step at which a node sent AppendEntries. */
  heartbeatStep = 0;

  constructor(readonly scenario: ElectionScenario) {}

  observe(moment: Moment, observation: Observation): void {
    const { node, step, calm } = moment;
    if (observation.kind === "settle" && calm.startStep === step) this.lastHeardSteps.clear();
    else if (observation.kind === "send") this.recordSend(moment, observation.message);
    else if (observation.kind === "deliver") {
      const message = readMessage(observation.message);
      if (message?.kind !== "append" || message.term !== this.term) return;
      if (observation.from === this.leader?.node) this.lastHeardSteps.set(node, step);
    } else if (observation.kind === "crash") {
      this.lastHeardSteps.delete(node);
      if (this.leader?.node === node) this.forgetLeader();
    }
  }

  /**
   * True if there is a leader, all other nodes have heard from it, and no node has a higher term.
   */
  get isComplete(): boolean {
    const { nodes, scriptedPeers } = this.scenario;
    const followers = nodes.length - scriptedPeers.length - 1;
    if (followers === 0) return true;
    return this.leader !== undefined && this.rival === undefined &&
      this.lastHeardSteps.size === followers;
  }

  private recordSend(moment: Moment, data: unknown): void {
    const { node, step } = moment;
    const message = readMessage(data);
    if (message === undefined) return;
    if (message.kind === "vote request") this.recordElection(moment, message.term);
    if (message.kind === "append") this.heartbeatStep = step;
    if (message.term > this.term) {
      this.term = message.term;
      this.forgetLeader();
    }
    if (message.kind !== "append" || message.term !== this.term) return;
    this.leader ??= { node, step };
    if (this.leader.node !== node) this.rival = node;
  }

  private recordElection({ node, timeMs: ms }: Moment, term: number): void {
    const lastElection = this.elections.get(node);
    if (lastElection?.term === term) return;
    const otherElections = [...this.elections].filter(([other]) => other !== node);
    if (otherElections.some(([, other]) => ms - other.ms < COLLISION_MS_MAX)) this.collisions++;
    this.elections.set(node, { term, times: (lastElection?.times ?? 0) + 1, ms });
  }

  private forgetLeader(): void {
    this.leader = undefined;
    this.rival = undefined;
    this.lastHeardSteps.clear();
  }
}
