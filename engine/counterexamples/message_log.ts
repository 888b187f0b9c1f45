import type { Data, Effect, NodeId } from "../types.ts";
import { digest } from "../world/encode.ts";
import type { Guest } from "../world/guest.ts";
import { isWrapperMessage, isWrapperTimer, runsProgram } from "../world/provided_code.ts";
import { Recorder } from "../world/recorder.ts";
import type { PendingEvent, World } from "../world/world.ts";
import { splitMessage } from "./message_type.ts";

/** A message that the learner's program sent or was meant to receive, and what became of it. */
export interface LoggedMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly payload: Data;
  /** "" for a message without a type. */
  readonly type: string;
  readonly digest: number;
  readonly sentStep: number;
  /** The first step at which it, or a duplicate, arrived. */
  arrivalStep?: number;
  dropStep?: number;
  /** The message that its receiver sent back in the step of the arrival, to the sender alone. */
  answer?: LoggedMessage;
  isAnswer?: true;
  /** True if its receiver sent any message or answered a client when it arrived. */
  hasReaction?: true;
}

export interface TimerFiring {
  readonly node: NodeId;
  readonly name: string;
  readonly step: number;
  /** True if the handler sent no message and answered no client. */
  isSilent: boolean;
}

/** Follows each message and timer of the learner's program through a whole run. */
export class MessageLog extends Recorder {
  readonly messages: LoggedMessage[] = [];
  readonly firings: TimerFiring[] = [];
  readonly #messagesByOrigin = new Map<string, LoggedMessage[]>();
  /** The message that the running handler has received. */
  #received: LoggedMessage | undefined;
  #sent: LoggedMessage[] = [];

  constructor(guest: Guest) {
    super(guest, { eventsMax: 0 });
  }

  override deliver(world: World, message: PendingEvent): void {
    this.#received = this.#find(message);
    if (this.#received !== undefined) this.#received.arrivalStep ??= world.step;
  }

  override drop(world: World, message: PendingEvent): void {
    const logged = this.#find(message);
    if (logged !== undefined) logged.dropStep ??= world.step;
  }

  override fire(world: World, { node, name }: PendingEvent): void {
    if (isWrapperTimer(world.states[node].provided, name)) return;
    this.firings.push({ node: world.nodes[node], name, step: world.step, isSilent: true });
  }

  override effect(world: World, effect: Effect, sent: PendingEvent | undefined): void {
    if (sent !== undefined || effect.kind === "reply") {
      const firing = this.firings.at(-1);
      if (firing?.step === world.step) firing.isSilent = false;
      if (this.#received !== undefined) this.#received.hasReaction = true;
    }
    if (sent === undefined || !belongsToProgram(world, sent)) return;
    const { payload } = sent;
    const [from, to] = [world.nodes[sent.from], world.nodes[sent.node]];
    const { type = "" } = splitMessage(payload);
    const logged = { from, to, payload, type, digest: digest(payload), sentStep: world.step };
    const origin = describeOrigin(sent);
    this.#messagesByOrigin.set(origin, [...this.#messagesByOrigin.get(origin) ?? [], logged]);
    this.messages.push(logged);
    this.#sent.push(logged);
  }

  override afterHandler(world: World, _index: number): void {
    const [received, sent] = [this.#received, this.#sent];
    [this.#received, this.#sent] = [undefined, []];
    // The reaction to an answer starts a new exchange, and so does a message to several nodes.
    if (received?.arrivalStep !== world.step || received.isAnswer) return;
    const typesToOthers = new Set(sent.flatMap(({ to, type }) => to === received.from ? [] : type));
    received.answer = sent.find(({ type }) => !typesToOthers.has(type));
    if (received.answer !== undefined) received.answer.isAnswer = true;
  }

  /** A duplicate has the origin and the content of its original. */
  #find(message: PendingEvent): LoggedMessage | undefined {
    const content = digest(message.payload);
    const equals = this.#messagesByOrigin.get(describeOrigin(message))
      ?.filter((each) => each.digest === content);
    return equals?.find((each) => (each.arrivalStep ?? each.dropStep) === undefined) ?? equals?.[0];
  }
}

function describeOrigin({ from, node, causeStep }: PendingEvent): string {
  return `${from} ${node} ${causeStep}`;
}

function belongsToProgram(
  { states, nodes }: World,
  { from, node, payload }: PendingEvent,
): boolean {
  const [sender, receiver] = [states[from].provided, states[node].provided];
  return (runsProgram(sender) || runsProgram(receiver)) &&
    !isWrapperMessage(sender, nodes[node], payload) &&
    !isWrapperMessage(receiver, nodes[from], payload);
}
