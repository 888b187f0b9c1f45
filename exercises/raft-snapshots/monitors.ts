import {
  CalmPeriod,
  canonicalText,
  type Data,
  formatMs,
  formatValue,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type NodeId,
  type Observation,
  type Progress,
  selectKinds,
  type Violation,
} from "@/engine/mod.ts";
import {
  describeRaftProgress,
  describeRecovery,
  DONE_WITHIN_MS,
  EndlessRefusal,
  joinNames,
  judgeEachCalm,
  LastCrashes,
  RAFT_ADAPTER,
  RAFT_CALLS,
  RAFT_TIMING,
  raftMessageShape,
  RECOVERY_MS,
  withBrokenLink,
} from "@/engine/raft/mod.ts";
import type { AppendEntries, InstallSnapshot, Message } from "./api.ts";
import {
  type Cluster,
  createAssignment,
  executeCommand,
  readRestoredIndex,
  type Variables,
} from "./state_machine.ts";

// ---- State machines ---------------------------------------------------------------------------

/** A node's state machine. */
interface StateMachine {
  /** Index of the last entry that was applied, or that a restored snapshot includes. */
  index: number;
  step: number;
  state: Data;
  /** Step of the node's last restart, or 0. */
  readonly restartStep: number;
}

/** Change of a state machine: an applied entry or a restored snapshot. */
interface StateChange {
  readonly index: number;
  readonly state: Data;
  readonly isRestored: boolean;
}

/** Records the state machine of each node. */
class StateMachines {
  readonly byNode = new Map<NodeId, StateMachine>();

  of(node: NodeId): StateMachine {
    return this.byNode.get(node) ?? { index: 0, step: 0, state: {}, restartStep: 0 };
  }

  /** Returns the change of the node's state machine that an observation shows, if any. */
  readChange(node: NodeId, observation: Observation): StateChange | undefined {
    if (observation.kind === "apply") {
      const { index, command } = observation;
      return {
        index,
        state: executeCommand(this.of(node).state as Variables, command),
        isRestored: false,
      };
    }
    const index = readRestoredIndex(observation);
    if (index === undefined || observation.kind !== "note") return;
    return { index, state: observation.data, isRestored: true };
  }

  record({ node, step }: Moment, observation: Observation): void {
    if (observation.kind === "start") {
      this.byNode.set(node, { index: 0, step, state: {}, restartStep: step });
    }
    const change = this.readChange(node, observation);
    if (change === undefined) return;
    const { index, state, isRestored } = change;
    const before = this.of(node);
    // Ignore an entry that was applied before earlier ones. `AppliedInOrder` reports it.
    if (isRestored || index === before.index + 1) {
      this.byNode.set(node, { ...before, index, state, step });
    }
  }
}

/**
 * Checks that each node applies every entry once, in order, after the snapshot that it restored.
 */
export function appliedInOrder(): Monitor {
  return new AppliedInOrder();
}

class AppliedInOrder implements Monitor {
  readonly machines = new StateMachines();
  hasSeenChange = false;

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step } = moment;
    const before = this.machines.of(node);
    const change = this.machines.readChange(node, observation);
    this.machines.record(moment, observation);
    if (change === undefined) return;
    this.hasSeenChange = true;
    const { index, isRestored } = change;
    if (isRestored ? index >= before.index : index === before.index + 1) return;
    const action = isRestored
      ? `restored a snapshot up to entry ${index}`
      : `applied entry ${index}`;
    const steps = [...new Set([before.step, step])].filter((each) => each > 0);
    if (index <= before.index) {
      return {
        message: `${node} ${action} at step ${step}, although its state machine included entry ` +
          `${before.index} already.`,
        steps,
        nodes: [node],
        otherSteps: [step],
      };
    }
    const restartText = before.restartStep > 0 && before.index === 0
      ? ` It had restarted at step ${before.restartStep}. The state machine is then empty, until ` +
        "the node restores its snapshot."
      : "";
    const missingText = before.index + 1 === index - 1
      ? `entry ${index - 1}`
      : `entries ${before.index + 1} to ${index - 1}`;
    return {
      message:
        `${node} ${action} at step ${step}, but its state machine lacked ${missingText}.${restartText}`,
      steps,
      nodes: [node],
      otherSteps: [step, before.restartStep],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenChange;
  }
}

/**
 * Checks that a restored snapshot contains exactly the state after the last entry that it includes.
 * A snapshot that is sent must also name that entry's term. `isScripted` means that the other nodes
 * follow a script: the snapshots that they send are correct.
 */
export function correctSnapshots(isScripted: boolean): Monitor {
  return new CorrectSnapshots(isScripted);
}

class CorrectSnapshots implements Monitor {
  readonly machines = new StateMachines();
  /** By index: the state after that entry, and the node and step that first showed it. */
  readonly expectedStates = new Map<number, { text: string; node: NodeId; step: number }>();
  /** By index: the terms of the entries that leaders have sent for it. */
  readonly sentTerms = new Map<number, Set<number>>();
  hasDiverged = false;
  hasSeenSnapshot = false;

  constructor(readonly isScripted: boolean) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step } = moment;
    const before = this.machines.of(node);
    const change = this.machines.readChange(node, observation);
    this.machines.record(moment, observation);
    if (this.isScripted && observation.kind === "deliver") {
      const { type, lastIncludedIndex, data } = observation.message as InstallSnapshot;
      if (type === "InstallSnapshot") this.recordState(lastIncludedIndex, data, moment);
    }
    if (!this.isScripted && !this.hasDiverged && observation.kind === "send") {
      this.recordTerms(Object(observation.message));
      return this.checkTerm(Object(observation.message), moment);
    }
    if (change === undefined || this.hasDiverged) return;
    const { index, state, isRestored } = change;
    if (isRestored) return this.checkSnapshot(change, node, step);
    this.recordState(index, state, moment);
    // If the nodes disagree or one has skipped an entry, the right state is unknown. Other checks
    // report that.
    this.hasDiverged = index !== before.index + 1 ||
      this.expectedStates.get(index)!.text !== canonicalText(state);
  }

  hasJudged(): boolean {
    return this.hasSeenSnapshot;
  }

  private recordState(index: number, state: Data, { node, step }: Moment): void {
    if (!this.expectedStates.has(index)) {
      this.expectedStates.set(index, { text: canonicalText(state), node, step });
    }
  }

  private recordTerms({ type, prevLogIndex, entries }: AppendEntries): void {
    if (type !== "AppendEntries" || !Array.isArray(entries)) return;
    entries.forEach((entry, offset) => {
      const index = prevLogIndex + offset + 1;
      this.sentTerms.set(index, (this.sentTerms.get(index) ?? new Set<number>()).add(entry?.term));
    });
  }

  /** A snapshot's last entry is committed, so a leader has sent that entry before. */
  private checkTerm(message: InstallSnapshot, { node, step }: Moment): Violation | undefined {
    const { type, lastIncludedIndex: index, lastIncludedTerm: term } = message;
    if (type !== "InstallSnapshot" || typeof term !== "number") return;
    const terms = this.sentTerms.get(index);
    if (terms === undefined || terms.has(term)) return;
    return {
      message: `At step ${step}, ${node} sent a snapshot up to entry ${index} with ` +
        `lastIncludedTerm ${term}. But that entry has term ${[...terms].join(" or ")}.`,
      steps: [step],
      nodes: [node],
    };
  }

  private checkSnapshot(
    { index, state }: StateChange,
    node: NodeId,
    step: number,
  ): Violation | undefined {
    this.hasSeenSnapshot = true;
    const text = canonicalText(state);
    const expected = this.expectedStates.get(index);
    if (expected?.text === text) return;
    const restoredText =
      `At step ${step}, ${node} restored ${formatValue(text)} as the state after ` +
      `entry ${index}`;
    return expected === undefined
      ? { message: `${restoredText}, which no node had applied yet.`, steps: [step], nodes: [node] }
      : {
        message:
          `${restoredText}. But that state is ${
            formatValue(expected.text)
          }, as on ${expected.node} ` +
          `at step ${expected.step}.`,
        steps: [...new Set([expected.step, step])],
        nodes: [node, expected.node],
      };
  }
}

// ---- Logs -------------------------------------------------------------------------------------

/**
 * Checks that n1 still has every entry that it has confirmed, and applies what is committed. The
 * other nodes follow a script, in which all leaders have the same log.
 */
export function confirmedEntriesKept(): Monitor {
  return judgeEachCalm(new ConfirmedEntriesKept());
}

const LEARNER_NODE_ID = "n1";

/** Returns a command's body as text. Accepts a client's complete command, or only its body. */
function commandText(command: Data): string {
  return canonicalText(Object(command).body ?? command);
}

class ConfirmedEntriesKept implements Monitor {
  readonly machines = new StateMachines();
  /** Index of the last entry that n1 has confirmed. */
  confirmedIndex = 0;
  confirmedStep = 0;
  /** Index of the last entry that n1 knows to be committed. */
  committedIndex = 0;
  committedStep = 0;
  committedMs = 0;
  calm = CalmPeriod.NONE;
  readonly crashes = new LastCrashes();
  /** Index of the last entry that n1 has ever applied. */
  appliedIndex = 0;
  /** The message that n1 has not answered yet. */
  unansweredMessage: AppendEntries | InstallSnapshot | undefined;
  /** By index: the commands that leaders have sent. */
  readonly sentCommands = new Map<number, string>();

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, step } = moment;
    this.machines.record(moment, observation);
    this.calm = moment.calm;
    if (node !== LEARNER_NODE_ID) return;
    this.appliedIndex = Math.max(this.appliedIndex, this.machines.of(LEARNER_NODE_ID).index);
    this.crashes.observe(moment, observation);
    if (observation.kind === "crash") {
      this.committedIndex = 0;
      this.unansweredMessage = undefined;
    }
    if (observation.kind === "apply") return this.checkCommand(observation, step);
    if (observation.kind === "deliver") this.recordMessage(observation.message as AppendEntries);
    if (observation.kind !== "send") return;
    const answer = observation.message as Message;
    const { unansweredMessage } = this;
    if (unansweredMessage === undefined || answer?.term !== unansweredMessage.term) return;
    if (answer.type === "InstallSnapshotReply" && unansweredMessage.type === "InstallSnapshot") {
      this.recordConfirmation(unansweredMessage.lastIncludedIndex, step);
    } else if (answer.type === "AppendEntriesReply" && unansweredMessage.type === "AppendEntries") {
      const end = unansweredMessage.prevLogIndex + unansweredMessage.entries.length;
      if (!answer.success) return this.checkRefusal(unansweredMessage.prevLogIndex, step);
      this.recordConfirmation(end, step);
      const committed = Math.min(unansweredMessage.leaderCommit, end);
      if (committed <= this.committedIndex) return;
      this.committedIndex = committed;
      this.committedStep = step;
      this.committedMs = moment.timeMs;
    }
  }

  finish(): Violation | undefined {
    const { index } = this.machines.of(LEARNER_NODE_ID);
    if (index >= this.committedIndex) return;
    // A follower may apply later, and shrinking may have removed the time for that.
    if (this.calm.countMs(this.committedMs) < RAFT_TIMING.answerMsMax) return;
    const apply = RAFT_CALLS.apply(index + 1);
    return {
      message:
        `At step ${this.committedStep}, ${LEARNER_NODE_ID} accepted entry ${this.committedIndex} as ` +
        `committed, but in the end its state machine only included the entries up to ${index}.`,
      steps: [this.committedStep],
      nodes: [LEARNER_NODE_ID],
      label: "entry never applied",
      idleNodes: [LEARNER_NODE_ID],
      awaited: { ...apply, nodes: [LEARNER_NODE_ID], sinceStep: this.committedStep },
    };
  }

  hasJudged(): boolean {
    return this.confirmedIndex > 0;
  }

  private recordMessage(message: AppendEntries): void {
    this.unansweredMessage = message;
    message.entries?.forEach(({ command }, place) => {
      this.sentCommands.set(message.prevLogIndex + place + 1, commandText(command));
    });
  }

  private checkCommand(
    { index, command }: Extract<Observation, { kind: "apply" }>,
    step: number,
  ): Violation | undefined {
    const expectedText = this.sentCommands.get(index);
    const appliedText = commandText(command);
    if (expectedText === undefined || expectedText === appliedText) return;
    return {
      message:
        `${LEARNER_NODE_ID} applied ${
          formatValue(appliedText)
        } as entry ${index} at step ${step}. Its leader ` +
        `had sent ${formatValue(expectedText)} as entry ${index}.`,
      steps: [step],
      nodes: [LEARNER_NODE_ID],
    };
  }

  private recordConfirmation(index: number, step: number): void {
    this.unansweredMessage = undefined;
    if (index <= this.confirmedIndex) return;
    this.confirmedIndex = index;
    this.confirmedStep = step;
  }

  private checkRefusal(previous: number, step: number): Violation | undefined {
    this.unansweredMessage = undefined;
    // The refusal is fine if n1 has applied later entries: it may have deleted this one.
    if (previous === 0 || previous !== this.confirmedIndex || this.appliedIndex > previous) return;
    const crash = this.crashes.describeCrashSince(LEARNER_NODE_ID, this.confirmedStep);
    const crashText = crash === undefined ? "" : `, and ${crash}`;
    return {
      message:
        `${LEARNER_NODE_ID} refused the entries after entry ${previous} at step ${step}, as if it ` +
        `lacked that entry. But it had confirmed it at step ${this.confirmedStep}${crashText}.`,
      steps: [this.confirmedStep, step],
      nodes: [LEARNER_NODE_ID],
      otherSteps: crashText === "" ? [] : this.crashes.listLastStep(LEARNER_NODE_ID),
    };
  }
}

/**
 * Checks that a node installs no snapshot from the leader of a term that it has left. Use it only
 * for scripts in which no other leader sends that snapshot.
 */
export class OldSnapshotsRefused implements Monitor {
  /** By node: the term of its last message. */
  readonly terms = new Map<NodeId, number>();
  oldSnapshot: { node: NodeId; term: number; index: number; step: number } | undefined;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "send" || observation.kind === "deliver") {
      const message = Object(observation.message) as Message;
      const { term } = message;
      if (observation.kind === "send") this.terms.set(node, term);
      else if (message.type === "InstallSnapshot" && term < (this.terms.get(node) ?? 0)) {
        this.oldSnapshot = { node, term, index: message.lastIncludedIndex, step };
      }
    }
    const { oldSnapshot } = this;
    if (oldSnapshot?.node !== node || readRestoredIndex(observation) !== oldSnapshot.index) return;
    return {
      message: `At step ${step}, ${node} restored a snapshot from the leader of term ` +
        `${oldSnapshot.term}, although it was already in a later term.`,
      steps: [...new Set([oldSnapshot.step, step])],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.oldSnapshot !== undefined;
  }
}

// ---- Clusters ---------------------------------------------------------------------------------

/**
 * Checks that after all faults have ended, a new command is applied, and that all nodes end with
 * the same state. Judges only runs with a command for each node after the recovery.
 */
export const recoveryAfterFaults: MonitorFactory = (_, scenario) => {
  const { nodes, scriptedPeers: peers } = scenario as Cluster;
  return judgeEachCalm(new RecoveryAfterFaults(nodes.filter((node) => !peers.includes(node))));
};

class RecoveryAfterFaults implements Monitor {
  readonly machines = new StateMachines();
  calm = CalmPeriod.NONE;
  lastCommandMs = -1;
  /** Nodes that got a command after the recovery. */
  readonly reachedNodes = new Set<NodeId>();
  /**
   * Index of the last entry that any node had applied before the first command after the recovery.
   */
  indexBeforeCommands = 0;
  /** Nodes that were sent a snapshot after the faults. */
  readonly snapshotReceivers = new Set<NodeId>();
  /** The last of the nodes that sent AppendEntries after the faults, if any did. */
  leader: NodeId | undefined;
  endlessRefusal = new EndlessRefusal(RAFT_ADAPTER);

  constructor(readonly nodes: readonly NodeId[]) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    const { node, timeMs } = moment;
    this.machines.record(moment, observation);
    if (moment.calm.startStep !== this.calm.startStep) this.startAfresh();
    this.calm = moment.calm;
    if (timeMs > this.calm.endMs) return;
    const refusalText = this.endlessRefusal.observe(node, observation, timeMs - this.calm.startMs);
    if (refusalText) return this.endlessRefusal.report(node, refusalText, this.calm.startStep);
    if (observation.kind === "send") this.recordSend(node, observation.to, observation.message);
    if (observation.kind !== "command") return;
    if (timeMs - this.calm.startMs < RECOVERY_MS) return;
    if (this.reachedNodes.size === 0) this.indexBeforeCommands = this.lastIndex();
    this.reachedNodes.add(node);
    this.lastCommandMs = timeMs;
  }

  finish(): Violation | undefined {
    if (!this.isDue()) return;
    const { nodes, calm: { startStep } } = this;
    const lackingText = this.describeLacking();
    if (lackingText === undefined) return;
    const last = this.lastIndex();
    const idleNodes = nodes.filter((node) => this.machines.of(node).index < last);
    const behind = last > this.indexBeforeCommands ? idleNodes[0] : undefined;
    const index = behind ? this.machines.of(behind).index : last;
    return withBrokenLink({
      message: `There were no faults after step ${startStep}. After ${formatMs(RECOVERY_MS)} ` +
        `(${RAFT_TIMING.progressWords}), clients sent a command to each of ${joinNames(nodes)}. ` +
        `Another ${formatMs(DONE_WITHIN_MS)} later, ${lackingText}.`,
      steps: [startStep],
      nodes,
      label: "command not applied everywhere",
      idleNodes,
      awaited: {
        // A single node leads without any message.
        ...this.leader || nodes.length === 1 ? RAFT_CALLS.apply(index + 1) : RAFT_CALLS.heartbeat,
        nodes: nodes.filter((node) => this.leader && node === (behind ?? this.leader)),
        sinceStep: startStep,
      },
    }, describeRecovery(startStep, RECOVERY_MS, DONE_WITHIN_MS));
  }

  hasJudged(): boolean {
    return this.isDue();
  }

  private startAfresh(): void {
    this.reachedNodes.clear();
    this.snapshotReceivers.clear();
    this.leader = undefined;
    this.endlessRefusal = new EndlessRefusal(RAFT_ADAPTER);
  }

  private isDue(): boolean {
    return this.nodes.every((node) => this.reachedNodes.has(node)) &&
      this.calm.countMs(this.lastCommandMs) >= DONE_WITHIN_MS;
  }

  describeProgress(): Progress {
    return describeRaftProgress(this.nodes, (number) => createAssignment(900 + number));
  }

  private describeLacking(): string | undefined {
    const last = this.lastIndex();
    if (last <= this.indexBeforeCommands) return `no state machine included entry ${last + 1}`;
    const behind = this.nodes.find((node) => this.machines.of(node).index < last);
    if (behind === undefined) return undefined;
    const ahead = this.nodes.find((node) => this.machines.of(node).index === last);
    return `${behind}'s state machine included the entries up to ${
      this.machines.of(behind).index
    }, ` +
      `and ${ahead}'s those up to ${last}${this.describeSnapshots(behind)}`;
  }

  private recordSend(from: NodeId, to: NodeId, data: Data): void {
    if (Object(data).type === "AppendEntries" && this.nodes.includes(from)) this.leader = from;
    if (Object(data).type === "InstallSnapshot") this.snapshotReceivers.add(to);
  }

  private describeSnapshots(node: NodeId): string {
    const isSent = this.snapshotReceivers.has(node);
    return isSent ? "" : `. In that time, nobody had sent ${node} a snapshot`;
  }

  private lastIndex(): number {
    return Math.max(...this.nodes.map((node) => this.machines.of(node).index));
  }
}

/** Checks that every message has the fields that `api.ts` requires for its type. */
export function messageShape(): Monitor {
  return new MessageShape();
}

class MessageShape implements Monitor {
  readonly otherMessages = raftMessageShape();
  readonly observedKinds = selectKinds(this.otherMessages);

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "send") return this.otherMessages.observe(moment, observation);
    const message = Object(observation.message) as Partial<InstallSnapshot>;
    if (message.type !== "InstallSnapshot") return this.otherMessages.observe(moment, observation);
    const { node, step } = moment;
    const fault = message.leaderId !== node
      ? `leaderId is ${formatValue(canonicalText(message.leaderId))}. It must be "${node}"`
      : ["term", "lastIncludedIndex", "lastIncludedTerm"]
        .filter((name) => !isPositiveInteger(message[name as keyof typeof message]))
        .map((name) => `${name} is no whole number from 1`)[0];
    if (fault === undefined) return;
    return {
      message: `At step ${step}, ${node} sent ${observation.to} an InstallSnapshot whose ${fault}.`,
      steps: [step],
      nodes: [node, observation.to],
    };
  }

  hasJudged(): boolean | undefined {
    return this.otherMessages.hasJudged?.();
  }

  describeProgress(): Progress | undefined {
    return this.otherMessages.describeProgress?.();
  }
}

function isPositiveInteger(value: Data): boolean {
  return Number.isSafeInteger(value) && value as number >= 1;
}
