/** Tells how the fields of the learner's object change, where messages do not show it. */
import type { TraceEvent } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { listKeys, listParts } from "@/engine/world/to_json.ts";
import { joinItems, type Sentence, words } from "../sentence.ts";
import { isDiskEffect } from "../state/cluster_state.ts";
import { TraceValue } from "../trace_value.ts";
import type { ToldStep } from "./tell_effects.ts";

/** Maximum number of fields that a sentence names. */
const FIELDS_MAX = 3;
/** Length from which a field's value is summarized. */
const VALUE_CHARS_MAX = 50;

type Change = TraceEvent["changes"][number];

/** "now has `commitIndex: 2`", or "changes the field `votes`". Empty if no field of the program changes. */
export function tellChanges(step: ToldStep): Sentence {
  const prefix = findPrefix(step);
  const changes = step.event.changes.filter(({ path }) => path.startsWith(prefix));
  if (changes.length === 0) return [];

  if (changes.length <= FIELDS_MAX && changes.every(isPlain)) {
    return words`now has ${joinItems(changes.map((change) => quoteField(change, step)))}`;
  }
  const names = [...new Set(changes.map((change) => listKeys(change)[prefix === "" ? 0 : 1]))];
  if (names.length > FIELDS_MAX) return words`changes ${names.length} fields`;
  const fields = joinItems(names.map((code) => [{ code }]));
  return words`changes the ${names.length === 1 ? "field" : "fields"} ${fields}`;
}

/** Tells a restart by what the node has forgotten, first of all among the things that it saves. */
export function tellRestart(step: ToldStep): Sentence {
  const { run, event } = step;
  if (event.torn) return words`begins to restart`;
  const earlier = run.listEarlier(event);
  const history = earlier.flatMap(({ changes }) => changes);
  const forgotten = listFields(step).filter((field) =>
    isPlain(field) && differsFromBefore(field, history)
  );
  const savedNames = new Set(
    earlier.flatMap(({ effects }) => effects.filter(isDiskEffect))
      .flatMap(({ name, payload }) => [name, ...Object.keys(Object(payload))]),
  );
  const saved = forgotten.filter(({ path }) => savedNames.has(path));
  const shown = (saved.length > 0 ? saved : forgotten).slice(0, FIELDS_MAX);
  if (shown.length === 0 || !run.runsProgram(event.node)) return words`restarts`;
  return words`restarts with ${joinItems(shown.map((field) => quoteField(field, step)))}`;
}

/** Returns whether a change reads well as a field with a value. An item of a list does not. */
function isPlain({ path, after, isRemoved }: Change): boolean {
  return !isRemoved && after !== "…" && !/\.(\d+|…)(\.|$)/.test(path);
}

/** Returns the beginning of the paths to the program's fields, which a wrapper keeps in one of its own. */
function findPrefix({ run, event }: ToldStep): string {
  const { field } = run.findProvided(event.node) ?? {};
  return field === undefined ? "" : `${field}.`;
}

/** The changes of a restart contain all fields. */
function listFields(step: ToldStep): readonly Change[] {
  const [prefix, { changes }] = [findPrefix(step), step.event];
  if (prefix === "") return changes;
  const fields = Object(changes.find(({ path }) => `${path}.` === prefix)?.after);
  return Object.entries(fields).map(([name, after]) => ({
    path: prefix + name,
    before: null,
    after,
  }));
}

/** Returns whether a field lacks the result of its last change. */
function differsFromBefore(field: Change, history: readonly Change[]): boolean {
  const last = history.findLast(({ path }) => `${path}.`.startsWith(`${field.path}.`));
  if (last === undefined) return false;
  const keys = listKeys(last).slice(listKeys(field).length);
  const part = keys.reduce((value, key) => new Map(listParts(Object(value))).get(key), field.after);
  return JSON.stringify(part ?? null) !== JSON.stringify(last.after);
}

function quoteField(change: Change, step: ToldStep): Sentence {
  const { path, after } = change;
  const { run, event } = step;
  const { fieldTypes = event.types && {} } =
    [...run.listEarlier(event), event].findLast((each) => each.fieldTypes) ?? {};
  const value = new TraceValue(after, selectTypes(fieldTypes, ...listKeys(change)));
  return [{ code: `${path.slice(findPrefix(step).length)}: ${value.quote(VALUE_CHARS_MAX).code}` }];
}
