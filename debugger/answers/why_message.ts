/** Answers which line of the sender computed a field of the message that arrives in a step. */
import { toJson } from "@/engine/world/to_json.ts";
import { words } from "@/explanations/sentence.ts";
import type { FieldQuestion } from "../protocol.ts";
import { findCreatedClass, isSameName } from "../recording/code_tree.ts";
import { listArguments, listOperands, toKey } from "../recording/operands.ts";
import { isAbsent, type Report } from "../recording/recording.ts";
import { describeTurn, factAt, type Findings, shorten, tidyFacts } from "./fact.ts";
import type { History } from "./history.ts";
import { findSend } from "./origins.ts";
import { Edits } from "./part_origins.ts";
import { explainValue } from "./why_value.ts";

/** Names the line that sent the message, if the record does not tell which one filled in the field. */
export function explainMessage(
  history: History,
  { node, step, path: [asked] }: FieldQuestion,
): Findings | undefined {
  const [turn] = history.listTurns({ nodes: [node], from: step, to: step });
  const send = turn && findSend(history, turn);
  if (send === undefined || turn.input.kind !== "deliver") return undefined;
  const field = Object.entries(Object(toJson(turn.input.message))).find(([key]) =>
    isSameName(asked, key)
  );
  const message = listArguments(send).at(-1);
  const part = field && message && findPart(history, message, field);
  const name = [part ? { code: shorten(part.code.key ?? asked) } : "the message"];
  const first = part ? factAt(part, words`filled in ${name}`) : factAt(send, ["sent the message"]);
  const value = part ?? message;
  const { facts = [], followUps = [] } = value ? explainValue(history, value) : {};
  const sources = facts.filter(({ shown }) => shown !== value);
  // A variable only passes on what another line has computed.
  const isPassedOn = part?.code.kind === "name" && sources[0]?.turn === first.turn &&
    sources[0].shown?.code.role !== "parameter";
  return {
    title: words`Where did ${name} come from ${describeTurn(send.frame.turn)}?`,
    facts: tidyFacts([first, ...sources], history.recording),
    focus: isPassedOn ? sources[0] : first,
    followUps,
  };
}

function findPart(history: History, object: Report, field: [string, unknown]): Report | undefined {
  const [key, data] = field;
  const { write, first } = new Edits(history, object).findOrigin({ key });
  if (first === undefined) return write;
  const creation = history.findFirstSight(object);
  const named = listOperands(creation).flatMap((each) => {
    if (each.code.isSpread) return findPart(history, each, field) ?? [];
    return isSameName(each.code.key, key) && hasData(each, data) ? each : [];
  });
  if (named.length > 0 || !findCreatedClass(creation.code)) return named.at(-1);
  // The outline does not have the fields of a class, so an argument shows its field by value or name.
  const equal = listArguments(creation).filter((each) => !each.code.key && hasData(each, data));
  return equal.length === 1 ? equal[0] : equal.find(({ code }) => isSameName(code.name, key));
}

/** A message has copies of objects, so only simple values can be compared. */
function hasData(report: Report, data: unknown): boolean {
  const { value } = report;
  if (data === null || data === undefined) return isAbsent(report) || value.brief === String(data);
  if (typeof data === "object") return value.object !== undefined;
  return toKey(value).toLowerCase() === String(data).toLowerCase();
}
