import type {
  Counterexample,
  NodeId,
  ProvidedCode,
  TraceEffect,
  TraceEvent,
} from "@/engine/types.ts";
import { runsProgram } from "@/engine/world/provided_code.ts";
import { splitMessage } from "@/engine/counterexamples/message_type.ts";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import { CUT } from "@/engine/world/to_json.ts";
import { type Actor, formatSentence, type Sentence, words } from "../sentence.ts";
import type { NodeView } from "../state/cluster_state.ts";
import { findLog, type LogField } from "../state/find_log.ts";
import { listProgramHistories, type ProgramHistory } from "../state/program_history.ts";
import { isInstruction } from "../state/scripted_peers.ts";
import { TraceValue } from "../trace_value.ts";
import { findVocabulary } from "../vocabularies/find_vocabulary.ts";
import type { Vocabulary } from "../vocabularies/vocabulary.ts";

interface RunStates {
  readonly histories: readonly ProgramHistory[];
  readonly log: LogField | undefined;
}

/** The terminal tells one run many times, to find a size that fits. */
const statesByRun = new WeakMap<Counterexample, RunStates>();

/** A run, with the connections between its steps that sentences need. */
export class IndexedRun {
  readonly events: readonly TraceEvent[];
  readonly vocabulary: Vocabulary;
  /** True if a step may change fields that its event does not list. */
  readonly hidesChanges: boolean;
  readonly #twins: ReadonlySet<unknown>;
  /** By the name of a message: the event that sent it. */
  readonly #sends = new Map<string, TraceEvent>();
  readonly #arrivals = new Map<string, TraceEvent>();
  readonly #eventsByNode: ReadonlyMap<NodeId | null, TraceEvent[]>;
  /** Older traces do not list the test's nodes, but its instructions give some of them away. */
  readonly #instructedNodes = new Set<NodeId | null>();
  readonly #subjects: RegExp | undefined;

  constructor(readonly counterexample: Counterexample, readonly isRedacted = false) {
    const { events, slug, provided } = counterexample.trace;
    this.events = events;
    this.#twins = findTwins(events);
    this.#subjects = findSubjects(counterexample);
    const vocabulary = fitVocabulary(findVocabulary(slug), events);
    this.vocabulary = {
      ...vocabulary,
      ...this.#twins.size > 0 && vocabulary.withTwins?.(this.#twins),
    };
    this.hidesChanges = isRedacted ||
      events.some(({ changes }) =>
        changes.some(({ path, after }) => after === CUT || path.endsWith(CUT))
      );
    this.#eventsByNode = Map.groupBy(events, ({ node }) => node);
    const mayHavePeers = provided === undefined && this.vocabulary.hasScriptedPeers;
    for (const event of events) {
      for (const { message } of event.effects) if (message) this.#sends.set(message, event);
      if (event.kind === "deliver" && event.message) this.#arrivals.set(event.message, event);
      if (mayHavePeers && isInstruction(event)) this.#instructedNodes.add(event.node);
    }
  }

  /** True if the learner's program is a monitor, which only watches the exercise's nodes. */
  get isWatched(): boolean {
    const { slug, provided = {} } = this.counterexample.trace;
    return slug.startsWith("judge-") || Object.values(provided).some(({ isShared }) => isShared);
  }

  get log(): LogField | undefined {
    return readStates(this.counterexample).log;
  }

  /** Returns the program's state before and after an event, if the trace shows a change. */
  findStates({ node, step, changes }: TraceEvent): [NodeView, NodeView] | undefined {
    if (this.isRedacted || changes.length === 0) return undefined;
    const history = readStates(this.counterexample).histories.find(([{ id }]) => id === node);
    return history?.[step] && [history[step - 1], history[step]];
  }

  nameActor(node: NodeId): Actor {
    return { actor: node, text: nameNode(this.counterexample.trace, node) };
  }

  /** Adds a command's id to a clause about it, if that would fit another command too. */
  identify(clause: Sentence | undefined, id: string): Sentence | undefined {
    if (!clause?.length || !this.#twins.has(id)) return clause;
    return formatSentence(clause).split(/\W/).includes(id) ? clause : words`${clause} (${id})`;
  }

  /** Counts how often some data has what the failure is about: see `findSubjects`. */
  countSubjects(data: unknown): number {
    return (this.#subjects && JSON.stringify(data ?? null).match(this.#subjects)?.length) ?? 0;
  }

  /** Returns the exercise's code at a node, if it has any. */
  findProvided(node: NodeId | null): ProvidedCode | undefined {
    const { provided = {} } = this.counterexample.trace;
    if (node !== null && Object.hasOwn(provided, node)) return provided[node];
    return this.#instructedNodes.has(node) ? {} : undefined;
  }

  runsProgram(node: NodeId | null): boolean {
    return node !== null && runsProgram(this.findProvided(node));
  }

  /** Returns whether a command is no client's, but tells a node of the test what to send. */
  isScripted(event: TraceEvent): boolean {
    return event.kind === "command" && !this.runsProgram(event.node) &&
      (this.vocabulary.hasScriptedPeers || isInstruction(event));
  }

  /** Returns the earlier events at an event's node. */
  listEarlier({ node, step }: TraceEvent): TraceEvent[] {
    return this.#eventsByNode.get(node)?.filter((each) => each.step < step) ?? [];
  }

  /** Returns the event that sent an event's message. There is none for a node's first start. */
  findSend({ message, from, node, causes }: TraceEvent): TraceEvent | undefined {
    if (message === undefined) return undefined;
    // No effect names a duplicate, but the step that sent its original is among its causes.
    return this.#sends.get(message) ?? causes.map((step) => this.events[step - 1])
      .find((cause) => from !== node && cause?.node === from);
  }

  /** Returns the event that last set the timer which fires in an event. */
  findTimerStart(event: TraceEvent): TraceEvent | undefined {
    if (event.kind !== "fire") return undefined;
    return this.listEarlier(event).findLast(({ effects }) =>
      effects.some(({ kind, name }) => kind === "setTimer" && name === event.payload)
    );
  }

  findArrival({ message }: TraceEffect): TraceEvent | undefined {
    return this.#arrivals.get(message ?? "");
  }

  /** The simulator restarts every node, so it runs an empty one in place of a node that stays down. */
  isStayingDown(event: TraceEvent): boolean {
    return this.findProvided(event.node)?.staysDown === true &&
      [...this.listEarlier(event), event].some(({ kind }) => kind === "restart");
  }
}

function readStates(run: Counterexample): RunStates {
  if (!statesByRun.has(run)) {
    const histories = listProgramHistories(run);
    statesByRun.set(run, { histories, log: findLog(run.trace, histories) });
  }
  return statesByRun.get(run)!;
}

/** Returns the ids of commands that have the same body as another one, and no id inside it. */
function findTwins(events: readonly TraceEvent[]): Set<unknown> {
  const commands = events.filter(({ kind }) => kind === "command").map(({ payload }) =>
    Object(payload)
  )
    .filter(({ id, body }) => typeof id === "string" && body?.id === undefined);
  const groups = [...Map.groupBy(commands, ({ body }) => JSON.stringify(body)).values()];
  return new Set(groups.filter(({ length }) => length > 1).flat().map(({ id }) => id));
}

/** Returns a pattern for those ids, keys and values of the clients' commands that the finding names. */
function findSubjects({ sentence = [], trace }: Counterexample): RegExp | undefined {
  const finding = sentence.filter((part) => typeof part === "string").join(" ");
  const texts = trace.events.filter((event) => event.kind === "command" && !isInstruction(event))
    .map(({ payload }) => Object(payload))
    .flatMap(({ id, body }) =>
      typeof body === "object"
        ? [id, ...Object.values(Object(splitMessage(body).content))]
        : [id, body]
    );
  const patterns = [...new Set(texts)].filter((text) => typeof text === "string" && text !== "")
    .map((text) => `(?<!\\w)${text.replace(/\W/g, "\\$&")}(?!\\w)`)
    .filter((pattern) => new RegExp(pattern).test(finding));
  return patterns.length === 0 ? undefined : new RegExp(patterns.join("|"), "g");
}

function fitVocabulary(vocabulary: Vocabulary, events: readonly TraceEvent[]): Vocabulary {
  const isRedefined = events.some(({ node, effects }) =>
    node !== null &&
    effects.some((effect) =>
      effect.kind === "send" && vocabulary.isRedefined?.(TraceValue.of(effect), node)
    )
  );
  return isRedefined ? { ...vocabulary, messages: {} } : vocabulary;
}

/** Returns the sender and the receiver in the name of a message, such as `n1>n2#3`. */
export function readLink(message: string | null | undefined): { from: NodeId; to: NodeId } {
  const [from = "", to = ""] = (message ?? "").split(/[>#]/);
  return { from, to };
}
