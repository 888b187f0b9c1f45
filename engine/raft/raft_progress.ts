import { joinNames } from "../counterexamples/name_node.ts";
import type {
  Command,
  Data,
  Moment,
  Monitor,
  NodeId,
  Observation,
  Progress,
  Violation,
} from "../types.ts";
import { formatMs } from "../monitors/format_ms.ts";
import { CalmPeriod } from "../world/calm_period.ts";
import { isDone } from "./answer_after_apply.ts";
import { RAFT_CALLS } from "./awaited_calls.ts";
import { describeRecovery, withBrokenLink } from "./broken_link.ts";
import { EndlessRefusal } from "./endless_refusal.ts";
import { judgeEachCalm } from "./judge_each_calm.ts";
import { RAFT_ADAPTER } from "./raft_adapter.ts";
import { readRaft } from "./raft_message.ts";
import {
  formatSubmitted,
  recordCommand,
  type SubmittedCommands,
  submittedIds,
} from "./submitted_commands.ts";

export interface RaftProgressOptions {
  readonly nodes: readonly NodeId[];
  /**
   * The kind of progress to check after all faults have ended. "applied everywhere": every node
   * applies the late commands. "answered": their clients learn that they are done. "none ignored":
   * each late command reaches a leader, or its client gets an answer, which may be a refusal.
   */
  readonly aspect: "applied everywhere" | "answered" | "none ignored";
  /** Time that the cluster gets to recover before clients send commands. */
  readonly afterMs: number;
  readonly afterWords: string;
  /** Time within which a late command must be done. */
  readonly withinMs: number;
  /** Nodes that are down for the whole run, or that the test silences. Default: none. */
  readonly down?: readonly NodeId[];
  readonly createClients?: Progress["createClients"];
}

/**
 * Progress: a command that arrives some time after all faults have ended is soon applied on every
 * node, and answered as done, unless a follower refuses it. If every node gets a command, at least
 * one must succeed. Each command has its own deadline, which later commands do not extend.
 *
 * The check fails earlier only if the same request and refusal flood the run: see `EndlessRefusal`.
 */
export function raftProgress(options: RaftProgressOptions): Monitor {
  return judgeEachCalm(new RaftProgress(options));
}

/**
 * Minimum number of elections to mention in the violation's message. A healthy cluster needs only a
 * few.
 */
const ELECTIONS_SHOWN_MIN = 10;

/** The missing progress. `words` is the end of the violation's sentence. */
interface Problem extends Pick<Violation, "label" | "idleNodes" | "awaited" | "stuckSteps"> {
  readonly words: string;
}

/** A command that arrived after the recovery, and what happened to it before its deadline. */
interface LateCommand extends Pick<Moment, "node" | "step" | "timeMs"> {
  readonly id: string;
  readonly isAtLeader: boolean;
  /** Nodes that have applied it, or another command with the same body. */
  readonly holders: Set<NodeId>;
  /** True if a leader has sent, or a node has applied, an entry that can only be this command. */
  isSurelyLogged: boolean;
  answer?: "done" | "refused";
}

class RaftProgress implements Monitor {
  calm = CalmPeriod.NONE;
  /** Has only the late commands. */
  readonly submitted: SubmittedCommands = new Map();
  readonly lateCommands = new Map<string, LateCommand>();
  /** Late commands that followers have not answered, and that no leader has sent as an entry. */
  readonly idsAtFollowers = new Set<string>();
  /** The last node that sent AppendEntries since all faults ended. */
  leader: NodeId = "";
  /** Terms in which a node has started an election since all faults ended. */
  readonly electionTerms = new Set<number>();
  endlessRefusal = new EndlessRefusal(RAFT_ADAPTER);
  /** True if a node of `down` has sent a message before the test silenced it. */
  wasDownHeard = false;

  constructor(readonly options: RaftProgressOptions) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { timeMs } = moment;
    if (moment.calm.startStep !== this.calm.startStep) this.startAfresh();
    this.calm = moment.calm;
    if (observation.kind === "send" && this.options.down?.includes(moment.node)) {
      this.wasDownHeard = true;
    }
    if (timeMs > this.calm.endMs) return;
    switch (observation.kind) {
      case "send":
      case "deliver":
        return this.observeMessage(moment, observation);
      case "command":
        return this.recordLateCommand(moment, observation.command);
      case "apply":
        return this.recordApply(moment, observation.command);
      case "reply": {
        this.idsAtFollowers.delete(observation.id);
        const command = this.findInTime(observation.id, timeMs);
        if (command === undefined || command.answer === "done") return;
        command.answer = isDone(observation.result) ? "done" : "refused";
      }
    }
  }

  finish(): Violation | undefined {
    const { nodes, afterMs, afterWords } = this.options;
    const due = this.listDueCommands();
    // Shrinking may have removed the command of a node.
    const round = nodes.flatMap((node) => due.find((command) => command.node === node) ?? []);
    const problem = round.length === nodes.length ? this.judgeRound(round) : undefined;
    if (problem !== undefined) {
      const sentText = `After ${formatMs(afterMs)} (${afterWords}), clients sent a command to ` +
        `each of ${joinNames(nodes)}`;
      return this.report(sentText, problem);
    }
    for (const command of due) {
      const problem = this.judgeCommand(command);
      if (problem === undefined) continue;
      const sentText =
        `The cluster had ${formatMs(afterMs)} to recover. At step ${command.step}, ` +
        `a client sent ${command.node} the command ${formatSubmitted(this.submitted, command.id)}`;
      return this.report(sentText, problem, [command.step]);
    }
  }

  describeProgress(): Progress {
    const { afterMs, withinMs, createClients } = this.options;
    return { recoveryMs: afterMs, commandMs: withinMs, createClients };
  }

  hasJudged(): boolean {
    const { aspect, nodes } = this.options;
    const due = this.listDueCommands();
    if (!due.some(({ holders }) => holders.size > 0)) return false;
    return aspect !== "none ignored" ||
      nodes.every((node) => due.some((each) => each.node === node));
  }

  private startAfresh(): void {
    this.submitted.clear();
    this.lateCommands.clear();
    this.idsAtFollowers.clear();
    this.leader = "";
    this.electionTerms.clear();
    this.endlessRefusal = new EndlessRefusal(RAFT_ADAPTER);
  }

  private listDueCommands(): LateCommand[] {
    return [...this.lateCommands.values()]
      .filter(({ timeMs }) => this.calm.countMs(timeMs) >= this.options.withinMs);
  }

  private recordLateCommand({ node, step, timeMs }: Moment, command: Command): undefined {
    if (this.calm.countMs(0, timeMs) < this.options.afterMs) return;
    recordCommand(this.submitted, command);
    const { id } = command;
    const isAtLeader = node === this.leader;
    const holders = new Set<NodeId>();
    this.lateCommands.set(id, {
      id,
      node,
      step,
      timeMs,
      isAtLeader,
      holders,
      isSurelyLogged: false,
    });
    if (!isAtLeader) this.idsAtFollowers.add(id);
  }

  private recordApply({ node, timeMs }: Moment, entry: Data): undefined {
    if (this.lateCommands.size === 0) return;
    const ids = submittedIds(this.submitted, entry);
    for (const command of ids.flatMap((id) => this.findInTime(id, timeMs) ?? [])) {
      command.holders.add(node);
      command.isSurelyLogged ||= ids.length === 1;
    }
  }

  private recordEntry(entry: Data, timeMs: number): void {
    if (this.idsAtFollowers.size === 0) return;
    const ids = submittedIds(this.submitted, entry);
    const command = ids.length === 1 ? this.findInTime(ids[0], timeMs) : undefined;
    if (command === undefined) return;
    command.isSurelyLogged = true;
    this.idsAtFollowers.delete(command.id);
  }

  /** Returns the late command with this id, unless its deadline has passed. */
  private findInTime(id: string, timeMs: number): LateCommand | undefined {
    const command = this.lateCommands.get(id);
    return command && timeMs - command.timeMs <= this.options.withinMs ? command : undefined;
  }

  private observeMessage(
    { node, timeMs }: Moment,
    observation: Extract<Observation, { kind: "send" | "deliver" }>,
  ): Violation | undefined {
    const raftMessage = readRaft(RAFT_ADAPTER, observation.message);
    if (raftMessage?.kind === "vote request" && observation.kind === "send") {
      this.electionTerms.add(raftMessage.term);
    }
    if (raftMessage?.kind === "append" && observation.kind === "send") {
      this.leader = node;
      for (const { command } of raftMessage.entries) this.recordEntry(command, timeMs);
    }
    if (this.options.aspect !== "applied everywhere") return;
    const { startStep, startMs } = this.calm;
    const words = this.endlessRefusal.observe(node, observation, timeMs - startMs);
    return words === undefined ? undefined : this.endlessRefusal.report(node, words, startStep);
  }

  private describeElections(): string {
    const { size } = this.electionTerms;
    return size < ELECTIONS_SHOWN_MIN ? "" : ` In all, there were ${size} elections.`;
  }

  private report(sentText: string, problem: Problem, steps: readonly number[] = []): Violation {
    const { nodes, afterMs, withinMs, down = [] } = this.options;
    const { startStep } = this.calm;
    const downText = down.length === 0
      ? ""
      : this.wasDownHeard
      ? ` In this run, the test lets only the first messages of ${joinNames(down)} through.`
      : ` All that time, ${joinNames(down)} sent no messages.`;
    const stall = {
      message: `There were no faults after step ${startStep}. ${sentText}. Another ` +
        `${formatMs(withinMs)} later, ${problem.words}.${this.describeElections()}${downText}`,
      steps: [startStep, ...steps],
      nodes: [...nodes, ...down],
      label: problem.label,
      idleNodes: problem.idleNodes,
      awaited: problem.awaited,
    };
    const { stuckSteps } = problem;
    if (stuckSteps !== undefined) return { ...stall, stuckSteps, otherSteps: stuckSteps };
    return withBrokenLink(stall, describeRecovery(startStep, afterMs, withinMs) + downText);
  }

  /** Judges the first late commands of all nodes together. */
  private judgeRound(round: readonly LateCommand[]): Problem | undefined {
    const { aspect } = this.options;
    const applied = round.filter(({ holders }) => holders.size > 0);
    if (aspect === "applied everywhere") {
      const best = round.reduce(
        (one, other) => other.holders.size > one.holders.size ? other : one,
        applied[0] ?? round.find(({ isAtLeader }) => isAtLeader) ?? round[0],
      );
      return this.describeUnapplied(best, "any of them", "a command that");
    }
    // Without a working leader, no command can be answered.
    if (applied.length === 0) return undefined;
    if (aspect === "answered") {
      if (round.some(({ answer }) => answer === "done")) return undefined;
      const { id, node, step } = applied.find(({ isAtLeader }) => isAtLeader) ?? applied[0];
      return {
        words: "no client had been told that its command is done, although one was applied",
        label: "client never answered",
        idleNodes: applied.map(({ node }) => node),
        awaited: { ...RAFT_CALLS.confirmation, target: id, nodes: [node], sinceStep: step },
      };
    }
    const ignored = round.find(({ isAtLeader, isSurelyLogged, answer, holders }) =>
      !isAtLeader && !isSurelyLogged && answer === undefined && holders.size === 0
    );
    return ignored && {
      words: `no node had applied the command that ${ignored.node} got at step ${ignored.step}, ` +
        "and its client had no answer",
      label: "command ignored",
      stuckSteps: [ignored.step],
      idleNodes: [ignored.node],
      awaited: {
        what: "answer its client",
        name: "reply",
        target: ignored.id,
        nodes: [ignored.node],
        sinceStep: ignored.step,
      },
    };
  }

  /** Judges a command that went to the leader, or that a follower has passed on. */
  private judgeCommand(command: LateCommand): Problem | undefined {
    const { id, node, step, isAtLeader, isSurelyLogged, holders, answer } = command;
    const { aspect } = this.options;
    if (!isAtLeader && (!isSurelyLogged || answer === "refused")) return undefined;
    if (aspect === "applied everywhere") {
      return this.describeUnapplied(command, "it", "it, although");
    }
    if (aspect !== "answered" || holders.size === 0 || answer === "done") return undefined;
    return {
      words: "the client had not been told that it is done, although it was applied",
      label: "client never answered",
      idleNodes: [node],
      awaited: { ...RAFT_CALLS.confirmation, target: id, nodes: [node], sinceStep: step },
    };
  }

  /** `object` follows "no node had applied", and `partialObject` follows "n2 had not applied". */
  private describeUnapplied(
    { id, holders, step }: LateCommand,
    object: string,
    partialObject: string,
  ): Problem | undefined {
    const { nodes } = this.options;
    const nodesBehind = nodes.filter((node) => !holders.has(node));
    if (nodesBehind.length === 0) return undefined;
    const idleNode = nodesBehind.includes(this.leader) ? this.leader : nodesBehind[0];
    const apply = {
      what: "apply the command",
      name: "apply",
      subject: id,
      nodes: [idleNode],
      sinceStep: step,
    };
    if (holders.size === 0) {
      const words = `no node had applied ${object}`;
      const awaited = this.findMissingLeader() ?? apply;
      return { words, label: "nothing applied", idleNodes: [], awaited };
    }
    return {
      words: `${joinNames(nodesBehind)} had not applied ${partialObject} ` +
        `${joinNames(nodes.filter((node) => holders.has(node)))} had`,
      label: "command not applied everywhere",
      idleNodes: nodesBehind,
      awaited: apply,
    };
  }

  private findMissingLeader(): Violation["awaited"] {
    // A single node leads without any message.
    if (this.leader !== "" || this.options.nodes.length === 1) return;
    const call = this.electionTerms.size === 0 ? RAFT_CALLS.election : RAFT_CALLS.heartbeat;
    return { ...call, nodes: [], sinceStep: this.calm.startStep };
  }
}
