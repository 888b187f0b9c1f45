/** Tells how the fields of the learner's object change. */
import { countParts } from "@/engine/world/to_json.ts";
import { formatCount } from "@/lib/format_count.ts";
import { abridge, aside, type Code, joinItems, type Sentence, words } from "../sentence.ts";
import { isDiskEffect } from "../state/cluster_state.ts";
import { formatBriefly } from "../state/format_briefly.ts";
import { TraceValue } from "../trace_value.ts";
import { type Difference, listDifferences } from "./list_differences.ts";
import type { ToldStep } from "./tell_effects.ts";

/** Maximum number of differences, and of items in each, that a sentence names. */
const NAMED_MAX = 3;
/** Length from which a value is summarized. */
const VALUE_CHARS_MAX = 50;
/** Maximum length of a field with its new value that every row has room for. */
const SHORT_FIELD_CHARS_MAX = 35;

/** Returns a clause for each kind of change, with the most destructive first. */
export function tellChanges(step: ToldStep): Sentence[] {
  const differences = listFieldDifferences(step).slice(0, NAMED_MAX);
  const groups = Map.groupBy(differences, (each) => each.kind === "set" ? "set" : each);
  return [...groups].map(([key, group]) =>
    key === "set" ? words`now has ${joinItems(group.map(nameNewValue))}` : tellDifference(key)
  );
}

/** Tells one value that a step replaces, or part that it removes, if possible of the failure's subject. */
export function tellDestruction(step: ToldStep, kinds: readonly Difference["kind"][]): Sentence[] {
  const countLost = ({ keys, before, after }: Difference) =>
    step.run.countSubjects([keys, before.data]) - step.run.countSubjects(after.data);
  return listFieldDifferences(step).filter(({ kind }) => kinds.includes(kind))
    .sort((one, other) => countLost(other) - countLost(one))
    .slice(0, 1).map(tellDifference);
}

/** Tells what a restart has lost, first of all among the things that the node saves. */
export function tellLostFields(step: ToldStep): Sentence[] {
  const lost = listFieldDifferences(step).filter(({ kind }) =>
    kind === "removed" || kind === "replaced"
  );
  const savedNames = new Set(
    step.run.listEarlier(step.event).flatMap(({ effects }) => effects.filter(isDiskEffect))
      .flatMap(({ name, payload }) => [name, ...Object.keys(Object(payload))]),
  );
  const saved = lost.filter(({ keys }) => savedNames.has(keys[0]));
  const names = (saved.length > 0 ? saved : lost).slice(0, NAMED_MAX).map(nameLoss);
  // A correct program also loses the fields that it never saves.
  const verb = saved.length > 0 ? { loss: "has lost" } : "has lost";
  return names.length === 0 ? [] : [words`${verb} ${abridge(joinItems(names), names[0])}`];
}

/** Leaves out the log and the node's role, which have their own words. */
function listFieldDifferences({ run, event }: ToldStep): Difference[] {
  const states = run.findStates(event);
  if (states === undefined) return [];
  const [before, after] = states.map(({ fields, fieldTypes = event.types && {} }) =>
    new TraceValue(fields, fieldTypes)
  );
  const logPath = states.every((state) => run.log?.read(state)) ? run.log?.path : undefined;
  return listDifferences({ keys: [], before, after })
    .filter(({ keys }) => !logPath?.every((key, index) => keys[index] === key))
    .filter(({ after }) => !run.vocabulary.roles?.test(String(after.data)))
    .sort((one, other) => rank(one) - rank(other));
}

function rank({ kind, before, after }: Difference): number {
  if (kind === "replaced") return typeof before.data === "string" ? 0 : 2;
  if (kind === "set") return after.isRecord ? 3 : 5;
  return kind === "removed" ? 1 : 4;
}

function tellDifference(difference: Difference): Sentence {
  const { kind, before, after, items } = difference;
  const place = namePlace(difference);
  if (kind === "added") return words`adds ${nameItems(items)} to ${place}`;
  if (kind === "removed") {
    return items.length > 1 && countParts(Object(after.data)) === 0
      ? words`empties ${place} of ${nameItems(items)}`
      : words`removes ${nameItems(items)} from ${place}`;
  }
  if (after.isAbsent) return words`clears ${place}${abridge(words` (it was ${quote(before)})`)}`;
  return words`changes ${place}: ${quote(before)} becomes ${quote(after)}`;
}

function nameLoss(difference: Difference): Sentence {
  const { kind, before, after, items } = difference;
  if (kind === "removed") return words`${nameItems(items)} from ${namePlace(difference)}`;
  const field = abridge([quoteField(difference, before)], [namePlace(difference)]);
  return after.isAbsent ? [field] : words`${field}${aside(words` (now ${quote(after)})`)}`;
}

function nameNewValue(difference: Difference): Sentence {
  const field = quoteField(difference, difference.after);
  const isLong = field.code.length > SHORT_FIELD_CHARS_MAX;
  return [isLong ? abridge([field], words`a new ${namePlace(difference)}`) : field];
}

function nameItems(items: readonly TraceValue[]): Sentence {
  const count = [formatCount(items.length, "item")];
  if (items.length > NAMED_MAX) return count;
  return [abridge(joinItems(items.map((item) => [quote(item)])), count)];
}

function namePlace({ keys }: Difference): Code {
  return { code: keys.join(".") };
}

function quoteField({ keys }: Difference, value: TraceValue): Code {
  return { code: `${keys.join(".")}: ${value.quote(VALUE_CHARS_MAX).code}` };
}

function quote(value: TraceValue): Code {
  const { data, types } = value;
  return typeof data === "string"
    ? { code: formatBriefly(data, types) }
    : value.quote(VALUE_CHARS_MAX);
}
