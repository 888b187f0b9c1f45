import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { LastCrashes } from "./last_crashes.ts";
import { mapOfTerm, type RaftAdapter, readRaft } from "./raft_message.ts";

/**
 * Checks that each node votes for at most one candidate in a term, even if it crashes in between
 * (Raft, section 5.2). Considers the votes that it sends; a vote request counts as a vote for
 * itself.
 */
export function oneVotePerTerm(adapter: RaftAdapter): Monitor {
  return new OneVotePerTerm(adapter);
}

class OneVotePerTerm implements Monitor {
  readonly observedKinds = selectKinds("crash", "write", "send", "deliver");
  /** By term and voter: the candidate that got the vote, and when. */
  readonly votes = new Map<number, Map<string, { candidate: string; step: number }>>();
  readonly crashes = new LastCrashes();
  /**
   * By voter and candidate: the last vote request that the voter received. Only used in the
   * messages of violations. Empty in a search, which has no step numbers.
   */
  readonly requests = new Map<string, { term: number; step: number }>();

  constructor(readonly adapter: RaftAdapter) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    this.crashes.observe(moment, observation);
    if (observation.kind !== "send" && observation.kind !== "deliver") return;
    const message = readRaft(this.adapter, observation.message);
    if (observation.kind === "deliver") {
      if (message?.kind === "vote request" && moment.step > 0) {
        const { term } = message;
        this.requests.set(`${moment.node} ${observation.from}`, { term, step: moment.step });
      }
      return;
    }
    const isVote = message?.kind === "vote" && message.granted;
    if (message === undefined || (!isVote && message.kind !== "vote request")) return;
    const { node, step } = moment;
    const candidate = isVote ? observation.to : node;
    const votes = mapOfTerm(this.votes, message.term);
    const firstVote = votes.get(node);
    if (firstVote === undefined) votes.set(node, { candidate, step });
    else if (firstVote.candidate !== candidate) {
      const olderRequests = this.describeOlderRequest(node, firstVote.candidate, message.term) +
        this.describeOlderRequest(node, candidate, message.term);
      const candidates = [firstVote.candidate, candidate];
      const isReplyToBoth = firstVote.step === step && !candidates.includes(node);
      if (isReplyToBoth && olderRequests === "") {
        return {
          message: `At step ${step}, ${node} sent its vote in term ${message.term} to both ` +
            `${firstVote.candidate} and ${candidate}. A node that receives a vote counts it.`,
          steps: [step],
          nodes: [node, ...candidates],
        };
      }
      const crash = this.crashes.describeCrashSince(node, firstVote.step);
      const before = `for ${describeVote(firstVote.candidate, node)} at step ${firstVote.step}`;
      const after = `for ${describeVote(candidate, node)} at step ${step}`;
      return {
        message: `${node} voted twice in term ${message.term}: ${before} and ${after}.` +
          (crash === undefined ? "" : ` In between, it ${crash}.`) + olderRequests +
          " That term could get two leaders.",
        steps: [firstVote.step, step],
        nodes: [node, ...candidates],
        otherSteps: [
          ...this.crashes.listLastStep(node),
          ...candidates.flatMap((each) => this.requests.get(`${node} ${each}`)?.step ?? []),
        ],
      };
    }
  }

  /** A node that has voted has been asked for its vote. Scripted peers vote without being asked. */
  hasJudged(): boolean {
    const asked = new Set([...this.requests.keys()].map((key) => key.split(" ")[0]));
    return [...this.votes.values()].some((votes) => !asked.isDisjointFrom(votes));
  }

  /** Describes a vote that was requested in an older term than the one it was sent with. */
  private describeOlderRequest(node: string, candidate: string, term: number): string {
    const request = this.requests.get(`${node} ${candidate}`);
    return request === undefined || request.term >= term
      ? ""
      : ` ${candidate} had asked for its vote in term ${request.term} (step ${request.step}).`;
  }
}

function describeVote(candidate: string, node: string): string {
  return candidate === node ? "itself" : candidate;
}
