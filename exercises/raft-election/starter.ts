import type {
  Context,
  Entry,
  Message,
  NodeId,
  RequestVoteReply,
} from "./api.ts";

/** A Raft node, as people draw it on whiteboards. */
export class RaftNode {
  private state: "follower" | "candidate" | "leader" = "follower";
  private term = 0;
  private votedFor: NodeId | null = null;
  private votes = 0;
  private log: Entry[];

  constructor(
    private readonly context: Context,
    log: readonly Entry[],
  ) {
    this.log = [...log];
    // TODO stage 3: after a crash, a node restarts here. Load what it saved.
  }

  onStart(): void {
    // TODO stage 4: all nodes wait equally long.
    this.context.setTimer("election", 200);
  }

  onTimer(name: string): void {
    if (name === "election") this.electionTimeout();
  }

  /** No leader for too long: start an election. */
  private electionTimeout(): void {
    this.state = "candidate";
    this.term += 1;
    this.votedFor = this.context.id;
    this.votes = 1;
    // TODO stage 3: save the new term and the vote.
    // TODO stage 4: try again if too few votes come back.
    for (const peer of this.context.peers) {
      this.context.send(peer, {
        type: "RequestVote",
        term: this.term,
        candidateId: this.context.id,
        lastLogIndex: this.log.length,
        lastLogTerm: this.log.at(-1)?.term ?? 0,
      });
    }
    this.countVotes();
  }

  onMessage(from: NodeId, message: Message): void {
    // TODO stage 1: adopt a higher term.
    if (message.type === "RequestVote") {
      // TODO stage 1: refuse a lower term.
      // TODO stage 2: one vote in each term, and only for an up-to-date log.
      this.votedFor = from;
      this.context.send(from, {
        type: "RequestVoteReply",
        term: this.term,
        voteGranted: true,
      });
    } else if (message.type === "RequestVoteReply") {
      this.onVote(message);
    } else if (message.type === "AppendEntries") {
      // TODO stage 1: follow this leader, or refuse a lower term.
      this.context.send(from, {
        type: "AppendEntriesReply",
        term: this.term,
        success: true,
      });
    }
  }

  private onVote(reply: RequestVoteReply): void {
    // TODO stage 5: count each voter once, and only for the current election.
    if (reply.voteGranted) this.votes += 1;
    this.countVotes();
  }

  private countVotes(): void {
    // TODO stage 5: is this a majority? Try it with 2, 3, 4 and 5 nodes.
    if (this.votes > this.context.peers.length / 2) this.lead();
  }

  private lead(): void {
    this.state = "leader";
    // TODO stage 5: repeat these heartbeats, and stop the election timer.
    for (const peer of this.context.peers) {
      this.context.send(peer, {
        type: "AppendEntries",
        term: this.term,
        leaderId: this.context.id,
        prevLogIndex: this.log.length,
        prevLogTerm: this.log.at(-1)?.term ?? 0,
        entries: [],
        leaderCommit: 0,
      });
    }
  }
}
