import {
  CalmPeriod,
  canonicalText,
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
import { COMMANDER_ID } from "./commander.ts";
import { type GeneralsScenario, OBEYS_LABEL } from "./council.ts";
import { MESSAGE_DELAY_MS_MAX, OBEYED_WITHIN_MS } from "./times.ts";
import type { Order } from "./api.ts";

/** An order that a general has given or obeyed. */
interface Action {
  readonly node: NodeId;
  readonly order: Order;
  readonly step: number;
}

function isOrder(value: unknown): value is Order {
  return value === "attack" || value === "retreat";
}

/**
 * Returns the action if the observation shows that a lieutenant obeys an order. Traitors never
 * obey.
 */
function readObeyedAction({ node, step }: Moment, observation: Observation): Action | undefined {
  if (observation.kind !== "note" || observation.label !== OBEYS_LABEL) return;
  return isOrder(observation.data) ? { node, order: observation.data, step } : undefined;
}

/**
 * Returns the traitor that the scenario names. The traitor's own note in the trace proves nothing,
 * since any lieutenant can write the same note.
 */
function findTraitor(scenario: unknown): NodeId | undefined {
  return (scenario as GeneralsScenario).traitor;
}

function describeAction({ node, order, step }: Action): string {
  const when = step === 0 ? "at the start" : `at step ${step}`;
  return `${node} ${order === "attack" ? "attacked" : "retreated"} ${when}`;
}

/**
 * Detects messages and timers that are later than the exercise promises. That happens only in some
 * of the shortened runs that the grader tries for a counterexample, and such runs prove nothing.
 */
class LatenessDetector {
  /** The messages in flight, oldest first. */
  readonly inFlight: { from: NodeId; to: NodeId; message: unknown; sentMs: number }[] = [];
  /** True once a message or timer was late. */
  hasLateEvent = false;
  /** The timers of loyal generals, in any order. */
  readonly timers: { node: NodeId; name: string; dueMs: number }[] = [];
  /** Time of the last observation. No timer was overdue then. */
  lastMs = 0;

  constructor(readonly traitor: NodeId | undefined) {}

  observe({ node, timeMs, overdueMs = -Infinity }: Moment, observation: Observation): void {
    if (this.hasLateEvent) return;
    const { inFlight } = this;
    const { kind } = observation;
    if (timeMs !== this.lastMs) this.advanceTo(timeMs);
    if (kind === "setTimer" && node !== this.traitor) {
      const { name, delayMs } = observation;
      this.clearTimer(node, name);
      this.timers.push({ node, name, dueMs: timeMs + delayMs });
    } else if (kind === "clearTimer") this.clearTimer(node, observation.name);
    else if (kind === "fire") this.clearTimer(node, observation.timer);
    const isLate = inFlight.length > 0 && inFlight[0].sentMs + MESSAGE_DELAY_MS_MAX <= timeMs;
    if (isLate || overdueMs > -Infinity) this.hasLateEvent = true;
    if (kind === "send") {
      const { to, message } = observation;
      inFlight.push({ from: node, to, message, sentMs: timeMs });
    } else if (kind === "deliver") this.removeMessage(observation.from, node, observation.message);
  }

  private advanceTo(timeMs: number): void {
    this.lastMs = timeMs;
    // `overdueMs` misses the timer of a lieutenant that never runs again.
    if (this.timers.some(({ dueMs }) => dueMs < timeMs)) this.hasLateEvent = true;
  }

  private removeMessage(sender: NodeId, receiver: NodeId, delivered: unknown): void {
    const index = this.inFlight.findIndex(({ from, to, message }) =>
      from === sender && to === receiver && (message === delivered || !isOrder(message))
    );
    if (index >= 0) this.inFlight.splice(index, 1);
  }

  private clearTimer(node: NodeId, name: string): void {
    const { timers } = this;
    const index = timers.findIndex((timer) => timer.node === node && timer.name === name);
    if (index < 0) return;
    timers[index] = timers[timers.length - 1];
    timers.pop();
  }
}

function createLatenessDetector(scenario: unknown): LatenessDetector {
  return new LatenessDetector(findTraitor(scenario));
}

/** Checks that lieutenants send and obey only "attack" or "retreat". */
export function validOrders(): Monitor {
  return new ValidOrders();
}

class ValidOrders implements Monitor {
  readonly observedKinds = selectKinds("send", "note");
  hasSeenAction = false;

  observe({ node, step }: Moment, observation: Observation): Violation | undefined {
    if (observation.kind === "send" && !isOrder(observation.message)) {
      return this.checkOrder(
        observation.message,
        `At step ${step}, ${node} told ${observation.to}`,
        step,
        [node, observation.to],
      );
    }
    if (observation.kind === "note" && observation.label === OBEYS_LABEL) {
      this.hasSeenAction = true;
      return this.checkOrder(observation.data, `At step ${step}, ${node} obeyed`, step, [node]);
    }
  }

  hasJudged(): boolean {
    return this.hasSeenAction;
  }

  checkOrder(
    order: unknown,
    act: string,
    step: number,
    nodes: readonly NodeId[],
  ): Violation | undefined {
    if (isOrder(order)) return;
    const orderText = formatValue(canonicalText(order));
    return {
      message: `${act} ${orderText}, which is neither "attack" nor "retreat".`,
      steps: [step],
      nodes,
    };
  }
}

/**
 * Creates a monitor for runs without a traitor that reports lieutenants that never decide.
 * Otherwise, they would meet conditions IC1 and IC2 by doing nothing. In runs with a traitor, only
 * the check with `everybodyDecides` reports that.
 */
const createDecisionMonitor = (...[runContext, scenario]: Parameters<MonitorFactory>) =>
  findTraitor(scenario) === undefined ? everybodyDecides(runContext, scenario) : undefined;

/** Checks condition IC1: all loyal lieutenants obey the same order. */
export const sameOrder: MonitorFactory = (runContext, scenario) =>
  new SameOrder(createLatenessDetector(scenario), createDecisionMonitor(runContext, scenario));

class SameOrder implements Monitor {
  firstAction: Action | undefined;

  constructor(
    readonly latenessDetector: LatenessDetector,
    readonly decisionMonitor: Monitor | undefined,
  ) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    this.latenessDetector.observe(moment, observation);
    this.decisionMonitor?.observe(moment, observation);
    const obeyedAction = readObeyedAction(moment, observation);
    if (obeyedAction === undefined || this.latenessDetector.hasLateEvent) return;
    this.firstAction ??= obeyedAction;
    if (this.firstAction.order === obeyedAction.order) return;
    return {
      message: `${describeAction(this.firstAction)}, but ${describeAction(obeyedAction)}.`,
      steps: [...new Set([this.firstAction.step, obeyedAction.step])],
      nodes: [this.firstAction.node, obeyedAction.node],
    };
  }

  finish(): Violation | undefined {
    return this.firstAction === undefined ? this.decisionMonitor?.finish?.() : undefined;
  }

  hasJudged(): boolean {
    return this.firstAction !== undefined;
  }

  describeProgress(): Progress | undefined {
    return this.decisionMonitor?.describeProgress?.();
  }
}

/** Checks condition IC2: if the commander is loyal, the loyal lieutenants obey his order. */
export const commandersOrder: MonitorFactory = (runContext, scenario) =>
  new CommandersOrder(
    findTraitor(scenario) !== COMMANDER_ID,
    createLatenessDetector(scenario),
    createDecisionMonitor(runContext, scenario),
  );

class CommandersOrder implements Monitor {
  commandersAction: Action | undefined;
  /** Orders that lieutenants have obeyed, maybe before the commander gave his. */
  readonly obeyedActions: Action[] = [];

  constructor(
    readonly isLoyal: boolean,
    readonly latenessDetector: LatenessDetector,
    readonly decisionMonitor: Monitor | undefined,
  ) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    this.latenessDetector.observe(moment, observation);
    this.decisionMonitor?.observe(moment, observation);
    const { node, step } = moment;
    const obeyedAction = readObeyedAction(moment, observation);
    if (obeyedAction !== undefined) this.obeyedActions.push(obeyedAction);
    else if (observation.kind === "command") {
      this.commandersAction = { node, order: observation.command.body, step };
    } else return;
    const { commandersAction } = this;
    if (!this.isLoyal || commandersAction === undefined || this.latenessDetector.hasLateEvent) {
      return;
    }
    const wrongAction = this.obeyedActions.find(({ order }) => order !== commandersAction.order);
    if (wrongAction === undefined) return;
    return {
      message:
        `${
          describeAction(wrongAction)
        }, but ${COMMANDER_ID} is loyal, and ordered to ${commandersAction.order} at ` +
        `step ${commandersAction.step}.`,
      steps: [...new Set([Math.min(commandersAction.step, wrongAction.step), step])]
        .filter((each) => each > 0),
      nodes: [wrongAction.node, COMMANDER_ID],
      otherSteps: [wrongAction.step, commandersAction.step],
    };
  }

  finish(): Violation | undefined {
    return this.obeyedActions.length === 0 ? this.decisionMonitor?.finish?.() : undefined;
  }

  hasJudged(): boolean {
    return this.isLoyal && this.commandersAction !== undefined && this.obeyedActions.length > 0 &&
      !this.latenessDetector.hasLateEvent;
  }

  describeProgress(): Progress | undefined {
    return this.decisionMonitor?.describeProgress?.();
  }
}

/** Checks that every loyal lieutenant obeys exactly once, and in time. */
export const everybodyDecides: MonitorFactory = (_trial, scenario) => {
  const exempt = [COMMANDER_ID, findTraitor(scenario)];
  return new EverybodyDecides(
    scenario.nodes.filter((node) => !exempt.includes(node)),
    createLatenessDetector(scenario),
  );
};

class EverybodyDecides implements Monitor {
  /** By lieutenant: its first action, and whether that was in time. */
  readonly actions = new Map<NodeId, Action & { readonly isInTime: boolean }>();
  /** Lieutenants that have received a message from the commander. */
  readonly contactedLieutenants = new Set<NodeId>();
  orderStep = -1;
  /** The first calm period that reaches the deadline, or else the latest. */
  calm = CalmPeriod.NONE;

  constructor(readonly loyal: readonly NodeId[], readonly latenessDetector: LatenessDetector) {}

  observe(moment: Moment, observation: Observation): Violation | undefined {
    this.latenessDetector.observe(moment, observation);
    const { node, step, timeMs } = moment;
    if (this.calm.endMs < OBEYED_WITHIN_MS) this.calm = moment.calm;
    if (observation.kind === "command") this.orderStep = step;
    if (observation.kind === "deliver" && observation.from === COMMANDER_ID) {
      this.contactedLieutenants.add(node);
    }
    const action = readObeyedAction(moment, observation);
    if (action === undefined || this.latenessDetector.hasLateEvent) return;
    const first = this.actions.get(node);
    if (first === undefined) {
      return void this.actions.set(node, { ...action, isInTime: timeMs <= OBEYED_WITHIN_MS });
    }
    return {
      message: `${describeAction(first)}, and called obey again at step ${step}.`,
      steps: [...new Set([first.step, step])],
      nodes: [node],
    };
  }

  finish(): Violation | undefined {
    if (this.orderStep < 0 || this.calm.endMs < OBEYED_WITHIN_MS) return;
    if (this.latenessDetector.hasLateEvent) return;
    const node = this.loyal.find((lieutenant) => !this.actions.get(lieutenant)?.isInTime);
    if (node === undefined) return;
    const contact = this.contactedLieutenants.has(node) ? "had heard from" : "heard nothing from";
    const call = { what: "obey an order in time", name: "obey" };
    return {
      message: `${node} ${contact} ${COMMANDER_ID}, and had neither attacked nor retreated ` +
        `${OBEYED_WITHIN_MS} ms after the order at step ${this.orderStep}.`,
      steps: [this.orderStep, this.calm.startStep],
      nodes: [node, COMMANDER_ID],
      label: "no order obeyed in time",
      idleNodes: [node],
      awaited: { ...call, nodes: [node], sinceStep: this.orderStep },
    };
  }

  hasJudged(): boolean {
    return this.actions.size > 0;
  }
}
