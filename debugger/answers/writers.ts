/** Finds the code that could have changed a value, by the name of its variable or field. */
import { mentionStep, words } from "@/explanations/sentence.ts";
import {
  type Code,
  findChild,
  findFunction,
  findReceiver,
  isCallOf,
  isConstructor,
} from "../recording/code_tree.ts";
import { isRestart, type Report, stepOf } from "../recording/recording.ts";
import { type Fact, factAt, mentionCode } from "./fact.ts";
import type { History } from "./history.ts";
import { describeCall, listContextCalls, listRuns, type Target, toTargets } from "./targets.ts";

/** A value that was read from memory or from the disk, and the last line that had a part in it. */
export interface StoredValue {
  readonly read: Report;
  readonly write: Report;
}

/** Returns the lines that can change a value, each for the time around the read when it did not run. */
export function listWriters(history: History, { read, write }: StoredValue): Target[] {
  const { node, step } = read.frame.turn;
  if (write.frame.turn.node !== node) return [];
  const keepsValue = ({ parent }: Code) =>
    parent?.name === undefined && findChild(parent, "value")?.text === read.value.brief;
  const writers = listWritingCode(history, read.code).filter((code) =>
    !isConstructor(findFunction(code)) && !keepsValue(code) &&
    (code !== write.code || write.kind === "change")
  );
  return writers.flatMap((code) => {
    const scope = { nodes: [node], from: 0, to: history.recording.lastStep };
    const steps = listRuns(history, { code, scope }).map(stepOf);
    const before = steps.findLast((each) => each <= step);
    const from = before === undefined ? 0 : Math.max(before + 1, stepOf(write));
    const to = (steps.find((each) => each > step) ?? scope.to + 1) - 1;
    const purpose = code.name === "save"
      ? describeCall(code)
      : words`can change ${mentionCode(code)}`;
    return from > to ? [] : toTargets(history, [code], { ...scope, from, to }, () => purpose);
  });
}

/** If a value was set during a restart, returns the last write of its field before the crash. */
export function findWriteBeforeCrash(history: History, write: Report): Fact | undefined {
  if (!isRestart(write) || write.code.kind === "name" || write.code.kind === "call") {
    return undefined;
  }
  const { node, step } = write.frame.turn;
  const codes = new Set(listWritingCode(history, write.code));
  const turns = history.listTurns({ nodes: [node], from: 0, to: step - 1 });
  const last = turns.filter(({ input }) => input.kind !== "start").flatMap(({ reports }) => reports)
    .findLast(({ kind, code }) => kind !== "value" && codes.has(code));
  if (last === undefined) return undefined;
  const crash = turns.find(({ input, step }) => input.kind === "crash" && step >= stepOf(last))!;
  const addition = words`, before the crash at ${mentionStep(crash.step)}`;
  return factAt(last, words`changed ${mentionCode(last.code)} in memory`, addition);
}

export function listWritingCode(history: History, read: Code): Code[] {
  if (read.kind === "call" && read.name === "load") {
    const keyOf = (call: Code) => findChild(call, "argument")?.constant?.forms[0];
    return listContextCalls(history, "save").filter((save) => keyOf(save) === keyOf(read));
  }
  const { tree } = history.recording;
  const own = findNamed(read);
  const name = own?.name ?? read.key;
  const isField = own?.kind !== "name" || tree[own.variable ?? -1]?.path !== undefined;
  return tree.flatMap((code) => {
    // A variable that holds a field's collection usually has the field's name.
    if (isCallOf(code, "changingMethods")) {
      const collection = findReceiver(code);
      return collection && name && findNamed(collection)?.name === name ? [collection] : [];
    }
    const isAssigned = code.role === "target" && code.parent?.kind === "assignment";
    const named = isAssigned && code.variable !== code.id ? findNamed(code) : undefined;
    if (named === undefined || named.name !== name) return [];
    return (named.kind === "field" ? isField : named.variable === own?.variable) ? [code] : [];
  });
}

/** Returns `a.next` for both `a.next` and `a.next[peer]`. */
function findNamed(code: Code | undefined): Code | undefined {
  if (code?.kind !== "field" && code?.kind !== "name") return undefined;
  return code.name === undefined ? findNamed(findChild(code, "object")) : code;
}
