/** Tells what a handler did. Writes to the disk keep their place, since a crash can come between. */
import type { TraceEffect, TraceEvent } from "@/engine/types.ts";
import { formatCount } from "@/lib/format_count.ts";
import { isProvidedKey, isWrapperMessage, isWrapperTimer } from "@/engine/world/provided_code.ts";
import {
  abridge,
  formatSentence,
  joinItems,
  mergeClauses,
  type Sentence,
  words,
} from "../sentence.ts";
import { isDiskEffect } from "../state/cluster_state.ts";
import { TraceValue } from "../trace_value.ts";
import { readCommandId } from "./find_retry.ts";
import type { IndexedRun } from "./indexed_run.ts";
import { isProvidedTraffic, isUnseen } from "./is_unseen.ts";
import { findAppliedTerm } from "./tell_log.ts";
import { nameReceivers, tellMessage } from "./told_message.ts";

/** Maximum number of similar effects that a sentence tells one by one. It counts more. */
const LISTED_MAX = { ordinary: 3, evidence: 12 };
/** Length from which saved data is summarized. A node often saves its whole state. */
const SAVED_CHARS_MAX = { ordinary: 50, evidence: 160 };

export interface ToldStep {
  readonly run: IndexedRun;
  readonly event: TraceEvent;
  /** True if the failure rests on this step. */
  readonly isEvidence: boolean;
}

/** Returns a clause for each group of similar effects, except for timers. */
export function tellEffects(step: ToldStep): Sentence[] {
  const effects = step.event.effects.filter((effect) => isWorthTelling(effect, step));
  const skipsDisk = !doesDiskMatter(step) && !effects.every(isDiskEffect);
  return groupEffects(effects.filter((effect) => !skipsDisk || !isDiskEffect(effect)))
    .flatMap((group) => tellGroup(group, step)).filter(({ length }) => length > 0);
}

/** What a node saves matters if it crashes later, and in the step that fails. */
function doesDiskMatter({ run, event }: ToldStep): boolean {
  const { culprit } = run.counterexample;
  return culprit === 0 || culprit === event.step ||
    run.events.slice(event.step - 1).some(({ node, kind, torn }) =>
      node === event.node && (kind === "crash" || torn)
    );
}

/** Tells the last thing that the program did with each of its timers. */
export function tellTimers({ run, event }: ToldStep): Sentence[] {
  const own = event.effects.filter(({ kind, name = "" }) =>
    kind.endsWith("Timer") && !isWrapperTimer(run.findProvided(event.node), name)
  );
  // Many programs clear a timer just in case, so that counts only if no other is set.
  const started = keepLastByName(own).filter(({ kind }) => kind === "setTimer");
  const last = started.length > 0 ? started : keepLastByName(own);
  if (last.length > LISTED_MAX.ordinary) return [words`changes ${last.length} timers`];
  return last.map(({ kind, name = "", payload }) => {
    const timer = words`its timer ${{ code: name }}`;
    if (kind === "clearTimer") return words`clears ${timer}`;
    const delay = typeof payload === "number" ? ` to ${Math.round(payload)} ms` : "";
    return words`sets ${timer}${abridge([delay])}`;
  });
}

/** Returns whether a step sends so few different messages that its sentence does not count them. */
export function tellsEachMessage({ effects }: TraceEvent): boolean {
  const sends = effects.filter(({ kind }) => kind === "send");
  return new Set(sends.map(({ payload }) => JSON.stringify(payload))).size <= LISTED_MAX.ordinary;
}

function isWorthTelling(effect: TraceEffect, { run, event }: ToldStep): boolean {
  const { kind, name = "" } = effect;
  // Where the provided code calls the learner's, its own messages would distract from that.
  if (kind === "send" && !event.torn && isProvidedTraffic(event, run) && !isUnseen(event, run)) {
    return !isWrapperMessage(run.findProvided(event.node), effect.to ?? "", effect.payload);
  }
  if (!isDiskEffect(effect)) return !kind.endsWith("Timer");
  return !isProvidedKey(run.findProvided(event.node), name) &&
    !run.vocabulary.providedKeys?.test(name);
}

/** Groups effects by kind, but never across an effect on the disk. */
function groupEffects(effects: readonly TraceEffect[]): TraceEffect[][] {
  let section = 0;
  const groups = Map.groupBy(effects, (effect, index) => {
    const previous = effects[index - 1] ?? effect;
    if (previous.kind !== effect.kind && [previous, effect].some(isDiskEffect)) section++;
    return `${section} ${effect.kind}`;
  });
  return [...groups.values()];
}

function tellGroup(group: readonly TraceEffect[], step: ToldStep): readonly Sentence[] {
  const listedMax = LISTED_MAX[step.isEvidence ? "evidence" : "ordinary"];
  const listOrCount = (clauses: Sentence[], summary: Sentence) =>
    clauses.length <= listedMax ? clauses : [summary];
  switch (group[0].kind) {
    case "send": {
      const to = nameReceivers(step.event.node, group.map(({ to = "" }) => to));
      const full = tellSends(group, step, "sends");
      // Messages often differ only in a number that the learner has added.
      const clauses = full.length <= listedMax ? full : tellSends(group, step, "sendsBriefly");
      return listOrCount(clauses, words`sends ${group.length} messages to ${to}`);
    }
    case "reply": {
      const replies = group.map((effect) => tellReply(effect, step));
      return mergeClauses(listOrCount(replies, words`gives clients ${group.length} answers`));
    }
    case "note":
      return listOrCount(
        group.map((note) => tellNote(note, step)),
        words`writes ${group.length} notes`,
      );
    case "apply":
      return [tellApplied(group, step)];
    case "sync":
      return [words`syncs its disk`];
    default:
      return [tellWrites(keepLastByName(group), step)];
  }
}

function tellSends(
  sends: readonly TraceEffect[],
  { run, event, isEvidence }: ToldStep,
  form: "sends" | "sendsBriefly",
): Sentence[] {
  const messages = sends.map((send) => ({
    to: send.to ?? "",
    message: tellMessage(TraceValue.of(send, isEvidence), run.vocabulary),
  }));
  const input = TraceValue.of(event);
  const received = event.kind === "command" ? input.field("body") : input;
  const alike = Map.groupBy(messages, ({ message }) => formatSentence(message[form]("")));
  return [...alike.values()].map((group) => {
    const [{ message }] = group;
    const receivers = group.map(({ to }) => to);
    const goesBack = form === "sends" && event.kind === "deliver" &&
      receivers.every((to) => to === event.from);
    const clause = (goesBack ? message.replies(received) : undefined) ??
      message[form](nameReceivers(event.node, receivers), received);
    const isRepeated = new Set(receivers).size < receivers.length;
    return isRepeated ? words`${clause} (${receivers.length} messages)` : clause;
  });
}

function tellReply(effect: TraceEffect, { run, event, isEvidence }: ToldStep): Sentence {
  const { name: id = "" } = effect;
  const result = TraceValue.of(effect, isEvidence);
  const command = run.events.findLast((each) =>
    each.step <= event.step && each.kind === "command" && readCommandId(each) === id
  );
  const body = TraceValue.of(command ?? {}, isEvidence).field("body");
  return run.identify(run.vocabulary.reply?.(result, id, body), id) ??
    words`answers command ${id}${result.isUndefined ? "" : words` with ${result.quote()}`}`;
}

function tellNote(effect: TraceEffect, { run, event, isEvidence }: ToldStep): Sentence {
  const { name: label = "" } = effect;
  const data = TraceValue.of(effect, isEvidence);
  const known = run.vocabulary.note?.(label, data);
  if (known !== undefined) return known;
  // The other notes of the course's own nodes repeat what their messages say.
  if (!run.runsProgram(event.node) && run.vocabulary.hasTestRole) return [];
  return words`notes ${{ code: label }}${data.isUndefined ? "" : words` with ${data.quote()}`}`;
}

function tellApplied(group: readonly TraceEffect[], step: ToldStep): Sentence {
  const { run, isEvidence } = step;
  const applied = group.map((effect) => ({
    term: findAppliedTerm(step, Number(effect.name)),
    index: Number(effect.name),
    value: TraceValue.of(effect, isEvidence),
  }));
  const items = applied.map(({ index, value }) => words`${value.quote()} at index ${index}`);
  const isListed = isEvidence || items.length <= LISTED_MAX.ordinary;
  return run.vocabulary.apply?.(applied) ??
    words`applies ${isListed ? joinItems(items) : formatCount(items.length, "command")}`;
}

function tellWrites(writes: readonly TraceEffect[], { run, isEvidence }: ToldStep): Sentence {
  const weight = isEvidence ? "evidence" : "ordinary";
  const hasOneKey = run.events.every(({ effects }) =>
    effects.filter(isDiskEffect).every(({ name = writes[0].name }) => name === writes[0].name)
  );
  const values = writes.map((write) => {
    const [value, charsMax] = [TraceValue.of(write), SAVED_CHARS_MAX[weight]];
    const fields = hasOneKey ? value.quoteOtherFields([], charsMax) : undefined;
    return [fields ?? { code: `${write.name}: ${value.quote(charsMax).code}` }];
  });
  const what = values.length <= LISTED_MAX[weight] ? joinItems(values) : `${values.length} keys`;
  const detail = abridge(words` ${what}`);
  return writes[0].kind === "save"
    ? words`saves${detail}`
    : words`writes${detail} to the disk's cache`;
}

function keepLastByName(effects: readonly TraceEffect[]): TraceEffect[] {
  return [...Map.groupBy(effects, ({ name }) => name).values()].map((group) => group.at(-1)!);
}
