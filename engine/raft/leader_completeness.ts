import type { Moment, Monitor, Observation, Violation } from "../types.ts";
import { recordCommand, type SubmittedCommands, submittedIds } from "./submitted_commands.ts";
import { formatCommand, observedText } from "../monitors/canonical_text.ts";
import { selectKinds } from "../world/observed_kinds.ts";
import { type Append, type RaftAdapter, type RaftMessage, readRaft } from "./raft_message.ts";
import { describeInTime } from "./describe_in_time.ts";

/**
 * Leader Completeness: if an entry is committed in a given term, it is present in the logs of the
 * leaders of all higher terms (Raft, figure 3 and section 5.4).
 *
 * An entry counts as committed once a node has applied it, in the highest term that this node knew.
 * Two messages show that a later leader lacks it: the last log index in its vote requests, and the
 * entries it sends.
 *
 * Some programs store the client's complete command in the log and apply only its body. Both count
 * as the same command.
 */
export function leaderCompleteness(adapter: RaftAdapter): Monitor {
  return new LeaderCompleteness(adapter);
}

interface CommittedEntry {
  readonly command: string;
  /** Ids of the client commands it may be: several if clients sent the same command. */
  readonly ids: readonly string[];
  /** The term in which it was committed, or a later one. */
  readonly term: number;
  readonly node: string;
  readonly step: number;
}

class LeaderCompleteness implements Monitor {
  readonly observedKinds = selectKinds("command", "apply", "send", "deliver");
  readonly submitted: SubmittedCommands = new Map();
  readonly committed = new Map<number, CommittedEntry>();
  /** By node: the highest term that it has sent or received. */
  readonly terms = new Map<string, number>();
  /** By node: the last election that it started. */
  readonly candidacies = new Map<string, { term: number; lastIndex: number }>();

  constructor(readonly adapter: RaftAdapter) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { kind } = observation;
    if (kind === "command") recordCommand(this.submitted, observation.command);
    if (kind === "apply") this.recordCommit(moment, observation.index, observation.command);
    if (kind !== "send" && kind !== "deliver") return;
    const message = readRaft(this.adapter, observation.message);
    if (message === undefined) return;
    this.recordTerm(moment.node, message);
    if (kind === "send" && message.kind === "append") {
      return this.checkLogEnd(moment, message) ?? this.checkEntries(moment, message);
    }
    if (kind === "send" && message.kind === "vote request" && message.lastIndex !== undefined) {
      this.candidacies.set(moment.node, { term: message.term, lastIndex: message.lastIndex });
    }
  }

  /** A later term has begun after an entry was committed. */
  hasJudged(): boolean {
    const lastTerm = Math.max(...this.terms.values());
    return [...this.committed.values()].some(({ term }) => term < lastTerm);
  }

  private recordTerm(node: string, message: RaftMessage): void {
    if (message.term > (this.terms.get(node) ?? 0)) this.terms.set(node, message.term);
  }

  private recordCommit({ node, step }: Moment, index: number, command: unknown): void {
    const term = this.terms.get(node) ?? 0;
    const known = this.committed.get(index);
    if (known !== undefined && known.term <= term) return;
    const ids = submittedIds(this.submitted, command);
    this.committed.set(index, { command: observedText(command), ids, term, node, step });
  }

  /**
   * Reports a new leader whose log ended before a committed entry. Its vote request says where the
   * log ended, and it cannot have received entries from other leaders since.
   */
  private checkLogEnd({ node, step }: Moment, append: Append): Violation | undefined {
    const candidacy = this.candidacies.get(node);
    if (candidacy?.term !== append.term) return;
    // Check only once per term: later, the leader's log has grown.
    this.candidacies.delete(node);
    const index = candidacy.lastIndex + 1;
    const missing = this.committed.get(index);
    if (missing === undefined || missing.term >= append.term) return;
    // Its log may be longer than its vote request said.
    const lack = append.previousIndex < index ? "without" : `with lastLogIndex ${index - 1}, below`;
    return {
      ...describeInTime((at) =>
        `${node} became the leader of term ${append.term}${at(step)} ${lack} entry ` +
        `${index}, ${formatCommand(missing.command)}, which ${missing.node} had applied` +
        `${at(missing.step)}.`
      ),
      steps: [missing.step, step],
      nodes: [node, missing.node],
    };
  }

  private checkEntries({ node, step }: Moment, append: Append): Violation | undefined {
    for (let place = 0; place < append.entries.length; place++) {
      const index = append.previousIndex + 1 + place;
      const committed = this.committed.get(index);
      if (committed === undefined || committed.term >= append.term) continue;
      const command = observedText(append.entries[place].command);
      if (command === committed.command) continue;
      const ids = submittedIds(this.submitted, append.entries[place].command);
      if (ids.some((id) => committed.ids.includes(id))) continue;
      return {
        ...describeInTime((at) =>
          `${node}, the leader of term ${append.term}, has ${formatCommand(command)} as ` +
          `entry ${index}${at(step)}, but ${committed.node} had applied ` +
          `${formatCommand(committed.command)} as entry ${index}${at(committed.step)}.` +
          (command === "null" ? " An entry without a command has an index, too." : "")
        ),
        steps: [committed.step, step],
        nodes: [node, committed.node],
      };
    }
  }
}
