import type { Context, Node, NodeId } from "@/engine/types.ts";

export type Opinion = "yes" | "no";

/**
 * A ballot. Each round has two phases: nodes first send their opinions, then the majority that they
 * have seen.
 */
export interface Ballot {
  /** Number of the vote. After a decision, the next one begins. */
  readonly voteNumber: number;
  readonly round: number;
  readonly phase: "opinion" | "majority";
  /**
   * The node's opinion, or the majority that it has seen in the first phase. `none`: there was no
   * majority.
   */
  readonly value: Opinion | "none";
}

/** Opinions at the beginning of each vote. */
export const INITIAL_OPINIONS: Readonly<Record<NodeId, Opinion>> = {
  n1: "yes",
  n2: "no",
  n3: "no",
};
/** Number of ballots that a node waits for, including its own. The third node may be dead. */
const MAJORITY = 2;
/** Time from a node's decision to the next vote. The other nodes may decide much later. */
const PAUSE_BETWEEN_VOTES_MS = 140;

/**
 * A node of Ben-Or's consensus (PODC 1983, protocol A, for one crash among three). In a round
 * without a majority, it keeps its opinion, or flips a coin if the reader has given it one.
 */
export class VotingNode implements Node {
  voteNumber = 0;
  round = 1;
  phase: Ballot["phase"] = "opinion";
  opinion: Opinion = "no";
  decision: Opinion | undefined;
  hasCoin = false;
  /** True if the node has flipped its coin in this vote. */
  hasFlipped = false;
  /** Ballots of this phase and later ones. The node's own comes first. */
  private ballots: readonly Ballot[] = [];

  constructor(private readonly context: Context) {}

  onStart(): void {
    this.startVote(1);
  }

  /** Gives the node a coin. The reader does this with a click. */
  onCommand(): void {
    this.hasCoin = true;
  }

  onTimer(): void {
    this.startVote(this.voteNumber + 1);
  }

  onMessage(_from: NodeId, ballot: Ballot): void {
    if (ballot.voteNumber < this.voteNumber) return;
    if (ballot.voteNumber > this.voteNumber) this.startVote(ballot.voteNumber);
    this.ballots = [...this.ballots, ballot];
    for (;;) {
      const values = this.ballots
        .filter(({ round, phase }) => round === this.round && phase === this.phase)
        .slice(0, MAJORITY)
        .map(({ value }) => value);
      if (values.length < MAJORITY) return;
      if (this.phase === "opinion") this.countOpinions(values);
      else this.countMajorities(values);
    }
  }

  /** True if the node has left the ballot's phase, so that the ballot changes nothing. */
  isOutdated({ voteNumber, round, phase }: Ballot): boolean {
    if (voteNumber !== this.voteNumber) return voteNumber < this.voteNumber;
    return round < this.round ||
      (round === this.round && phase === "opinion" && this.phase === "majority");
  }

  private startVote(voteNumber: number): void {
    this.context.clearTimer("next vote");
    this.voteNumber = voteNumber;
    this.decision = undefined;
    this.hasFlipped = false;
    this.opinion = INITIAL_OPINIONS[this.context.id];
    this.ballots = [];
    this.enterPhase(1, "opinion", this.opinion);
  }

  private countOpinions(values: readonly Ballot["value"][]): void {
    this.enterPhase(this.round, "majority", findMajorityOpinion(values) ?? "none");
  }

  private countMajorities(values: readonly Ballot["value"][]): void {
    const majorityOpinion = values.find((value) => value !== "none");
    if (majorityOpinion !== undefined) this.opinion = majorityOpinion;
    else if (this.hasCoin) this.flipCoin();
    if (
      this.decision === undefined && majorityOpinion !== undefined &&
      findMajorityOpinion(values) === majorityOpinion
    ) {
      this.decision = majorityOpinion;
      this.context.setTimer("next vote", PAUSE_BETWEEN_VOTES_MS);
    }
    this.enterPhase(this.round + 1, "opinion", this.opinion);
  }

  private flipCoin(): void {
    this.hasFlipped = true;
    this.opinion = this.context.random() < 0.5 ? "yes" : "no";
  }

  /** Enters a phase with the node's own ballot. */
  private enterPhase(round: number, phase: Ballot["phase"], value: Ballot["value"]): void {
    this.round = round;
    this.phase = phase;
    const ballot: Ballot = { voteNumber: this.voteNumber, round, phase, value };
    this.ballots = [ballot, ...this.ballots.filter((each) => each.round >= round)];
    for (const peer of this.context.peers) this.context.send(peer, { ...ballot });
  }
}

function findMajorityOpinion(values: readonly Ballot["value"][]): Opinion | undefined {
  return (["yes", "no"] as const).find((opinion) =>
    values.filter((value) => value === opinion).length >= MAJORITY
  );
}
