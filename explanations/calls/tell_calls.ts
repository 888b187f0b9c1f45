import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Trace, TraceEvent } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { formatData } from "../format_trace_data.ts";
import { joinClauses, joinNames, type Sentence, words } from "../sentence.ts";

const SLUG_PATTERN =
  /^(lamport-clock|vector-clock|gcounter|pncounter|lww-register|orset-cart|judge-(causality|convergence|election|payments|register))$/;

/** Tells a step of an exercise that calls the program like a library. Otherwise: undefined. */
export function tellCalls(event: TraceEvent, trace: Trace): Sentence | undefined {
  const action = tellAction(event);
  if (event.node === null || !action || !SLUG_PATTERN.test(trace.slug)) return undefined;
  const notes = event.effects.filter(({ kind }) => kind === "note")
    .map(({ name = "", payload, types }) => words`${name} ${{ code: formatData(payload, types) }}`);
  const receivers = joinNames(event.effects.flatMap(({ to }) => to ?? []));
  const clauses = joinClauses([action, ...notes, receivers ? words`tells ${receivers}` : []]);
  return words`${{ actor: event.node, text: nameNode(trace, event.node) }} ${clauses}`;
}

function tellAction({ kind, from = "", payload, types }: TraceEvent): Sentence | undefined {
  if (kind === "deliver") return words`hears from ${from}`;
  if (kind === "restart") return words`comes back`;
  if (kind !== "command") return undefined;
  return words`gets ${{ code: formatData(Object(payload).body, selectTypes(types, "body")) }}`;
}
