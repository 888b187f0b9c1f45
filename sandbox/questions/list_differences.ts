/** Compares what two programs do in one step, as far as other nodes and clients can see it. */
import { splitMessage } from "@/engine/counterexamples/message_type.ts";
import type { TraceEffect, TraceEvent } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { isRecord } from "@/lib/is_record.ts";
import type { Difference } from "./question.ts";

type Output = Omit<Difference, "how">;

/** Results come first: a replica's message only repeats the state that it shows. */
const KINDS = ["note", "reply", "apply", "send"] as const;

/** Returns the differences, results first. Disk and timers show only through their consequences. */
export function listDifferences(original: TraceEvent, changed: TraceEvent): Difference[] {
  const [before, after] = [listOutputs(original), listOutputs(changed)];
  const [missing, added] = [subtract(before, after), subtract(after, before)];
  const differences = added.map((output): Difference => {
    const index = missing.findIndex((other) => identify(other) === identify(output));
    if (index < 0) return { ...output, how: "added" };
    const [{ payload }] = missing.splice(index, 1);
    return {
      ...output,
      how: "altered",
      payload: output.kind === "send" ? keepOtherFields(output.payload, payload) : output.payload,
    };
  });
  return mergeReceivers([
    ...differences,
    ...missing.map(({ payload, ...output }): Difference => {
      // Without its data, a message could be mistaken for another one that is still sent.
      const isAmbiguous = after.some((other) => identify(other) === identify(output));
      return { ...output, how: "missing", ...isAmbiguous && { payload } };
    }),
  ]).sort((one, other) => rank(one) - rank(other));
}

/** Splits differences into single claims. An option is true if all of its claims are. */
export function listClaims(differences: readonly Difference[]): Set<string> {
  return new Set(differences.flatMap(({ kind, name, to, how, payload }) => {
    const isByField = kind === "send" && how === "altered" && isRecord(payload);
    const parts = isByField ? Object.entries(payload) : [removeZeros(payload)];
    return (to.length === 0 ? [""] : to).flatMap((node) =>
      parts.map((part) => toKey([kind, name, node, how, part]))
    );
  }));
}

/** Returns whether a step does the same thing twice. Then "sends" and "doesn't send" can both be true. */
export function hasRepeats(event: TraceEvent): boolean {
  const keys = listOutputs(event).map(toOutputKey);
  return new Set(keys).size < keys.length;
}

/** Returns JSON in which the order of an object's fields makes no difference. */
export function toKey(value: unknown): string {
  return JSON.stringify(
    value,
    (_, part) =>
      isRecord(part)
        ? Object.fromEntries(Object.entries(part).sort(([one], [other]) => one < other ? -1 : 1))
        : part,
  );
}

function listOutputs({ effects }: TraceEvent): Output[] {
  return KINDS.flatMap((kind) =>
    effects.filter((effect) => effect.kind === kind).map((effect) => ({
      kind,
      to: effect.to === undefined ? [] : [effect.to],
      ...readContent(effect),
    }))
  );
}

function readContent(effect: TraceEffect): Pick<Output, "name" | "payload" | "types"> {
  const { kind, name = "", payload, types } = effect;
  const pickTypes = (...path: string[]) => types && { types: selectTypes(types, ...path) };
  if (kind === "send") {
    const { type = "", content } = splitMessage(payload);
    return { name: type, payload: type === "" ? payload : content, ...pickTypes() };
  }
  // The exercises on clocks note each event, with more than the program's result.
  const { stamp, clock } = Object(kind === "note" && name === "event" ? payload : undefined);
  if (stamp !== undefined) {
    return { name: "timestamp", payload: splitMessage(stamp).content, ...pickTypes("stamp") };
  }
  return clock === undefined
    ? { name, payload, ...pickTypes() }
    : { name: "clock", payload: clock, ...pickTypes("clock") };
}

/** Removes one equal output for each of the others. */
function subtract(outputs: readonly Output[], others: readonly Output[]): Output[] {
  const keys = others.map(toOutputKey);
  return outputs.filter((output) => {
    const index = keys.indexOf(toOutputKey(output));
    if (index >= 0) keys.splice(index, 1);
    return index < 0;
  });
}

/** A tuple and a list with the same items are too alike to ask about. */
function toOutputKey(output: Output): string {
  return toKey({ ...output, types: undefined });
}

function identify({ kind, name, to }: Output): string {
  return toKey([kind, name, to]);
}

function keepOtherFields(payload: unknown, original: unknown): unknown {
  if (!isRecord(payload) || !isRecord(original)) return payload;
  if (Object.keys(original).some((name) => !Object.hasOwn(payload, name))) return payload;
  return Object.fromEntries(
    Object.entries(payload).filter(([name, value]) => toKey(value) !== toKey(original[name])),
  );
}

/** A count of 0 means the same as no count, so two options must differ in more than that. */
function removeZeros(payload: unknown): unknown {
  if (!isRecord(payload)) return payload;
  return Object.fromEntries(Object.entries(payload).filter(([, value]) => value !== 0));
}

function mergeReceivers(differences: readonly Difference[]): Difference[] {
  return [...Map.groupBy(differences, (each) => toOutputKey({ ...each, to: [] })).values()]
    .map((group) => ({ ...group[0], to: [...new Set(group.flatMap(({ to }) => to))].sort() }));
}

function rank({ kind }: Difference): number {
  return KINDS.findIndex((each) => each === kind);
}
