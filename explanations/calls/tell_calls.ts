import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Trace, TraceEvent } from "@/engine/types.ts";
import { abridge, joinClauses, type Sentence, words } from "../sentence.ts";
import { LAMPORT_CLOCK_WORDS, VECTOR_CLOCK_WORDS } from "./clock_words.ts";
import {
  describeCall,
  describeCalls,
  isSuspicious,
  nameCall,
  omitLongArguments,
} from "./describe_calls.ts";
import type { LibraryWords } from "./library_words.ts";
import { createMonitorWords } from "./monitor_words.ts";
import { createReplicaWords } from "./replica_words.ts";
import { tellCheckCalls } from "./tell_check_calls.ts";
import { ELECTION, FORUM, PAYMENTS, REGISTER, SHOPPING_LIST } from "./watched_systems.ts";

const WORDS_BY_SLUG: ReadonlyMap<string, LibraryWords> = new Map([
  ["lamport-clock", LAMPORT_CLOCK_WORDS],
  ["vector-clock", VECTOR_CLOCK_WORDS],
  ["gcounter", createReplicaWords("counter")],
  ["pncounter", createReplicaWords("counter")],
  ["lww-register", createReplicaWords("register")],
  ["orset-cart", createReplicaWords("cart")],
  ["judge-causality", createMonitorWords(FORUM)],
  ["judge-convergence", createMonitorWords(SHOPPING_LIST)],
  ["judge-election", createMonitorWords(ELECTION)],
  ["judge-payments", createMonitorWords(PAYMENTS)],
  ["judge-register", createMonitorWords(REGISTER)],
]);

const HANDLED_KINDS: readonly TraceEvent["kind"][] = ["command", "deliver", "fire", "restart"];

/**
 * Tells a step of a clock, a CRDT or a checker: what happens, and the calls of the program. The caller
 * adds a crash that ends the step. Returns undefined for faults and other exercises.
 */
export function tellCalls(event: TraceEvent, trace: Trace): Sentence | undefined {
  const library = WORDS_BY_SLUG.get(trace.slug);
  if (library === undefined || event.node === null || !HANDLED_KINDS.includes(event.kind)) return;
  const actor = { actor: event.node, text: nameNode(trace, event.node) };
  const deeds = library.tellActions(event);
  const skipsCause = library.showsOnlySends && deeds.length > 0 && event.kind !== "restart";
  const actions = joinClauses([skipsCause ? [] : tellCause(event, library), ...deeds]);
  const [full, brief] = [tellNodeCalls, tellNodeCallsBriefly].map((tell) =>
    tell(event, trace, library)
  )
    .map((calls) => calls.length > 0 ? words`: ${calls}` : []);
  const checkCalls = tellCheckCalls(event.checkCalls ?? []);
  return [
    ...words`${actor} ${actions.length > 0 ? actions : "does nothing"}`,
    abridge(full, brief),
    ...checkCalls.length > 0 ? words`; ${checkCalls}` : [],
  ];
}

/** Returns a noun for a message of these exercises, such as "state". Otherwise: undefined. */
export function nameCallMessage(
  payload: unknown,
  { slug }: Pick<Trace, "slug">,
): string | undefined {
  return WORDS_BY_SLUG.get(slug)?.nameMessage(payload);
}

function tellCause({ kind, node, from, payload }: TraceEvent, library: LibraryWords): Sentence {
  if (kind === "restart") return words`restarts`;
  if (kind === "fire") return words`wakes up`;
  if (kind !== "deliver") return [];
  return words`gets ${from === node ? "its own" : `${from}'s`} ${library.nameMessage(payload)}`;
}

function tellNodeCallsBriefly(event: TraceEvent, trace: Trace, library: LibraryWords): Sentence {
  if (library.tellCallsBriefly && event.threw === undefined) return library.tellCallsBriefly(event);
  const calls = event.calls?.filter((call) => call.name !== "state" || isSuspicious(call));
  return tellNodeCalls({ ...event, calls: calls?.map(omitLongArguments) }, trace, library);
}

function tellNodeCalls(event: TraceEvent, trace: Trace, library: LibraryWords): Sentence {
  const { calls = [], threw } = event;
  const last = calls.at(-1);
  if (threw === undefined) {
    return last ? library.tellCalls(calls, event, trace) : library.tellNotes(event);
  }
  const error = { code: threw };
  if (last?.threw === undefined) {
    return joinClauses([describeCalls(calls), words`it fails with ${error}`]);
  }
  const failure = words`${nameCall(last)} ${event.types ? "raises" : "throws"} ${error}`;
  return joinClauses([...calls.slice(0, -1).map(describeCall), failure]);
}
