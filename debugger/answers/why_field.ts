/** Answers which line changed a part of a node's state in a step, and where the value came from. */
import { toJson } from "@/engine/world/to_json.ts";
import { type Sentence, words } from "@/explanations/sentence.ts";
import type { FieldQuestion } from "../protocol.ts";
import { listArguments } from "../recording/operands.ts";
import { findLastChange, spellPart } from "../recording/part_watcher.ts";
import type { Report } from "../recording/recording.ts";
import {
  describeTurn,
  factAt,
  type Findings,
  mentionCode,
  mentionFunction,
  mentionString,
  shorten,
  tidyFacts,
} from "./fact.ts";
import type { History } from "./history.ts";
import { mentionKey } from "./origins.ts";
import { ValueTracer } from "./trace_value.ts";
import { explainMessage } from "./why_message.ts";

/** Returns undefined if the record does not tell the line. */
export function explainField(history: History, question: FieldQuestion): Findings | undefined {
  const { recording } = history;
  const { path: [first, ...rest], place } = question;
  if (place === "timer") return explainTimer(history, question);
  if (place === "message") return explainMessage(history, question);
  const isOnDisk = place === "disk";
  const cause = isOnDisk ? findSave(history, question) : recording.causeOfChange;
  if (cause === undefined) return undefined;
  const { turn } = cause.frame;
  const deed = isOnDisk ? words`stored ${mentionKey(cause)}` : describeChange(cause);
  const focus = factAt(cause, deed);
  const tracer = new ValueTracer(history);
  for (const source of listSources(cause)) tracer.trace(source);
  const name = { code: shorten(`${first}${rest.map(spellKey).join("")}`) };
  const verb = turn.input.kind === "start" ? "set" : "changed";
  return {
    title: words`What ${isOnDisk ? "stored" : verb} ${[name]} ${describeTurn(turn)}?`,
    facts: tidyFacts([focus, ...tracer.facts], recording),
    focus,
    followUps: [],
  };
}

function explainTimer(
  history: History,
  { node, step, path: [timer] }: FieldQuestion,
): Findings | undefined {
  const call = history.listTurns({ nodes: [node], from: step, to: step })
    .flatMap(({ requests }) => requests)
    .findLast(({ effect }) => effect?.kind === "setTimer" && effect.name === timer)?.call;
  if (call === undefined) return undefined;
  const name = words`the timer ${mentionString(timer)}`;
  const title = words`What set ${name} ${describeTurn(call.frame.turn)}?`;
  return { title, facts: [factAt(call, words`set ${name}`)], followUps: [] };
}

function findSave(
  history: History,
  { node, step, path: [key, ...path] }: FieldQuestion,
): Report | undefined {
  const versions = history.listTurns({ nodes: [node], from: step, to: step })
    .flatMap(({ requests }) => requests).flatMap(({ effect, call }) => {
      if ((effect?.kind !== "save" && effect?.kind !== "write") || effect.key !== key) return [];
      // The exercise's code may save during any other call.
      const cause = call?.code.name === effect.kind ? call : undefined;
      return { text: spellPart(toJson(effect.value), path), cause };
    });
  return findLastChange(versions, versions.at(-1)?.text);
}

function describeChange({ kind, code, frame }: Report): Sentence {
  if (kind !== "value") return words`${kind === "write" ? "set" : "changed"} ${mentionCode(code)}`;
  const returning = code.parent?.kind === "exit" ? frame.code : undefined;
  return returning ? words`returned from ${mentionFunction(returning)}` : ["made the change"];
}

/** Returns what was written. The earlier contents of a changed collection are another question. */
function listSources(cause: Report): Report[] {
  const call = cause.kind === "change" ? cause.frame.reports[cause.place + 1] : cause;
  if (call?.code.kind === "call") return listArguments(call);
  return cause.kind === "change" ? [] : [cause];
}

function spellKey(key: string): string {
  return /^[#\p{L}_$][\p{L}\d_$]*$/u.test(key) ? `.${key}` : `[${key}]`;
}
