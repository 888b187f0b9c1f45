import {
  allDoneWithin,
  type Clients,
  type Command,
  type Context,
  type Data,
  formatValue,
  type Moment,
  type Monitor,
  type MonitorFactory,
  type Node,
  type NodeId,
  type Observation,
  type OpenTask,
  type Scenario,
  selectKinds,
  sendLast,
  type TaskLog,
  type Violation,
} from "@/engine/mod.ts";
import type { CanCommit } from "./api.ts";
import { SMALL_BACKLOG, WORLD } from "./world.ts";

/** Time in which all nodes must know all outcomes, after all faults have ended. */
export const DECIDED_WITHIN_MS = WORLD.deadlines.decided.ms;

/** Returns the time that programs get on top of that for this many open transactions. */
export function extraMsFor(openCount: number): number {
  return Math.max(0, openCount - SMALL_BACKLOG) * WORLD.deadlines.extra.ms;
}

export const COORDINATOR_ID = "n1";
/** Label of the trace note that shows whether a participant can carry out a transaction. */
const CAN_COMMIT_LABEL = "can commit";

type NodeClass = new (context: Context, canCommit?: CanCommit) => Node;

/**
 * Creates the coordinator as n1, and participants for all other nodes. `decide` gives the answers of
 * a participant's `canCommit`.
 */
export function spawnWithAnswers(
  decide: (id: string, participant: Context) => boolean,
): Scenario["spawn"] {
  return (context, { Coordinator, Participant }) => {
    if (context.id === COORDINATOR_ID) return new (Coordinator as NodeClass)(context);
    const canCommit = (id: string) => {
      const isAble = decide(id, context);
      context.note(CAN_COMMIT_LABEL, { id, isAble });
      return isAble;
    };
    return new (Participant as NodeClass)(context, Object.freeze(canCommit));
  };
}

/**
 * Creates the nodes like `spawnWithAnswers`. `refusals` lists, by transaction, the participants that
 * cannot carry it out. After `untilMs`, no participant can carry out any transaction.
 */
export function spawnWithRefusals(
  refusals: Readonly<Record<string, readonly NodeId[]>> = {},
  untilMs = Infinity,
): Scenario["spawn"] {
  return spawnWithAnswers((id, participant) =>
    !(refusals[id] ?? []).includes(participant.id) && participant.now() < untilMs
  );
}

/**
 * Creates participants whose `canCommit` reverses its first answer to a transaction, which exposes a
 * forgotten vote or outcome. Those in `refuse` start with a no, and the others with a yes.
 */
export function spawnWithReversals(refuse: readonly NodeId[] = []): Scenario["spawn"] {
  // A node keeps its context when it restarts, and gets a new one in each run.
  const askedIds = new WeakMap<Context, Set<string>>();
  return spawnWithAnswers((id, participant) => {
    const ids = askedIds.get(participant) ?? new Set();
    const isFirst = !ids.has(id);
    askedIds.set(participant, ids.add(id));
    return refuse.includes(participant.id) ? !isFirst : isFirst;
  });
}

/** Returns the answer of `canCommit` that an observation shows, if any. */
function readAnswer(observation: Observation): { id: string; isAble: boolean } | undefined {
  if (observation.kind !== "note" || observation.label !== CAN_COMMIT_LABEL) return;
  const answer = Object(observation.data);
  // The program's own notes may have the same label.
  return typeof answer.isAble === "boolean" ? answer : undefined;
}

/** Creates a client's request for a transaction. */
export function createTransaction(id: string): Command {
  return { id, client: "client", body: null as never };
}

/** The outcome of a transaction on one node: "commit" or "abort". */
interface NodeOutcome {
  readonly node: NodeId;
  readonly step: number;
  readonly outcome: Data;
}

/** Checks that no two nodes carry out different outcomes, and that no node changes its mind. */
export function agreement(): Monitor {
  return new Agreement();
}

class Agreement implements Monitor {
  readonly observedKinds = selectKinds("reply");
  readonly firstOutcomes = new Map<string, NodeOutcome>();

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind !== "reply") return;
    const { id, result: outcome } = observation;
    if (outcome !== "commit" && outcome !== "abort") {
      const outcomeText = formatValue(JSON.stringify(outcome) ?? "undefined");
      return {
        message:
          `At step ${step}, the outcome of ${id} at ${node} was ${outcomeText}. It must be ` +
          `"commit" or "abort".`,
        steps: [step],
        nodes: [node],
      };
    }
    const firstOutcome = this.firstOutcomes.get(id);
    if (firstOutcome === undefined) this.firstOutcomes.set(id, { node, step, outcome });
    else if (firstOutcome.outcome !== outcome) {
      return {
        message: `${describeOutcome(firstOutcome, id)}, but ${
          describeOutcome({ node, step, outcome }, id)
        }.`,
        steps: [firstOutcome.step, step],
        nodes: [firstOutcome.node, node],
      };
    }
  }

  hasJudged(): boolean {
    return this.firstOutcomes.size > 0;
  }
}

function describeOutcome({ node, step, outcome }: NodeOutcome, id: string): string {
  return `${node} ${outcome === "commit" ? "committed" : "aborted"} ${id} at step ${step}`;
}

export const EVERYONE_CAN_PROMISE =
  "A transaction commits only if every participant has agreed to it, and a yes is final.";

/**
 * Checks that a transaction is committed only after every participant has said that it can, and that
 * no participant asks again although it must know its yes.
 */
export const everyoneCanCommit: MonitorFactory = (_trial, { nodes }) =>
  new EveryoneCanCommit(nodes.filter((node) => node !== COORDINATOR_ID));

interface Answer {
  readonly isAble: boolean;
  readonly step: number;
  /** True once the participant has committed the transaction, so it must have saved the answer. */
  isCommitted: boolean;
}

class EveryoneCanCommit implements Monitor {
  /** By transaction: each participant's last answer. */
  readonly answers = new Map<string, Map<NodeId, Answer>>();
  readonly lastCrashSteps = new Map<NodeId, number>();

  constructor(readonly participants: readonly NodeId[]) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "crash") this.lastCrashSteps.set(moment.node, moment.step);
    if (observation.kind === "reply" && observation.result === "commit") {
      return this.observeCommit(moment, observation.id);
    }
    const answer = readAnswer(observation);
    return answer && this.observeAnswer(moment, answer.id, answer.isAble);
  }

  hasJudged(): boolean {
    return [...this.answers.values()].some((answers) =>
      [...answers.values()].some(({ isCommitted }) => isCommitted)
    );
  }

  observeAnswer({ node, step }: Moment, id: string, isAble: boolean): Violation | undefined {
    const answers = this.answers.get(id) ?? new Map<NodeId, Answer>();
    const earlier = answers.get(node);
    this.answers.set(id, answers.set(node, { isAble, step, isCommitted: false }));
    if (!earlier?.isAble) return;
    if (!earlier.isCommitted && (this.lastCrashSteps.get(node) ?? -1) >= earlier.step) return;
    return {
      message: `At step ${step}, ${node} asked again whether it can commit ${id}, although the ` +
        `answer at step ${earlier.step} was yes. This time it could be no, even if other nodes ` +
        "have already committed.",
      steps: [...new Set([earlier.step, step])],
      nodes: [node],
    };
  }

  observeCommit({ node, step }: Moment, id: string): Violation | undefined {
    const answers = this.answers.get(id);
    for (const participant of this.participants) {
      const answer = answers?.get(participant);
      if (answer?.isAble) {
        answer.isCommitted ||= participant === node;
        continue;
      }
      const reason = answer === undefined
        ? `${participant} had not called canCommit for it`
        : `${participant} had said at step ${answer.step} that it cannot`;
      return {
        message: `At step ${step}, ${node} committed ${id}, although ${reason}. One node could ` +
          "then commit while another aborts.",
        steps: answer === undefined ? [step] : [answer.step, step],
        nodes: [node, participant],
      };
    }
  }
}

/**
 * Checks that a transaction is aborted only if a participant cannot carry it out, or a node has
 * crashed. Only for runs that lose no messages, since monitors do not see losses.
 */
export function nothingAborted(): Monitor {
  return new NothingAborted();
}

class NothingAborted implements Monitor {
  readonly refusedIds = new Set<string>();
  hasCrash = false;
  hasSeenOutcome = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    const answer = readAnswer(observation);
    if (answer?.isAble === false) this.refusedIds.add(answer.id);
    if (observation.kind === "crash") this.hasCrash = true;
    this.hasSeenOutcome ||= observation.kind === "reply" && !this.hasCrash;
    if (observation.kind !== "reply" || observation.result !== "abort") return;
    if (this.hasCrash || this.refusedIds.has(observation.id)) return;
    return {
      message: `At step ${step}, ${node} aborted ${observation.id}, although canCommit had not ` +
        "said no to it, no message was lost and no node had crashed. However slow its " +
        "messages are, the transaction could still have committed.",
      steps: [step],
      nodes: [node],
    };
  }

  hasJudged(): boolean {
    return this.hasSeenOutcome;
  }
}

/** Checks that every node carries out the outcome of every accepted transaction in time. */
export const everyOutcomeKnown: MonitorFactory = (_trial, { nodes }) =>
  allDoneWithin(new OutcomeLog(nodes), DECIDED_WITHIN_MS);

/** Records the accepted transactions whose outcome some node has not carried out. */
export class OutcomeLog implements TaskLog {
  readonly open = new Map<string, { readonly step: number; readonly missing: Set<NodeId> }>();

  constructor(readonly nodes: readonly NodeId[]) {}

  createClients(): Clients {
    return sendLast({ node: COORDINATOR_ID, body: null });
  }

  observe({ node, step }: Moment, observation: Observation): void {
    if (observation.kind === "command") {
      this.open.set(observation.command.id, { step, missing: new Set(this.nodes) });
    } else if (observation.kind === "reply") {
      const missing = this.open.get(observation.id)?.missing;
      missing?.delete(node);
      if (missing?.size === 0) this.open.delete(observation.id);
    } else if (observation.kind === "crash" && observation.isTorn && node === COORDINATOR_ID) {
      // The coordinator crashed while it handled the command, so it may not have saved it.
      for (const [id, transaction] of this.open) {
        if (transaction.step === step) this.open.delete(id);
      }
    }
  }

  countExtraMs(): number {
    return extraMsFor(this.open.size);
  }

  findOpenTask(): OpenTask | undefined {
    for (const [id, { step, missing: [node] }] of this.open) {
      const words = `${node} neither committed nor aborted ${id}, which a client had asked ` +
        `${COORDINATOR_ID} for at step ${step}`;
      const nodes = [node, COORDINATOR_ID];
      const awaited = { what: `commit or abort ${id}`, name: "reply", target: id };
      return { words, step, nodes, label: "transaction stays open", node, awaited };
    }
  }
}
