/** Finds the code that could have done something: called a function, sent a message, set a timer. */
import { type Sentence, words } from "@/explanations/sentence.ts";
import {
  type Code,
  findClassName,
  findFunction,
  findReceiver,
  findSkippable,
  isConstructor,
  isSameName,
  isSelf,
} from "../recording/code_tree.ts";
import type { Report } from "../recording/recording.ts";
import { findMadeLabel, namesLabel } from "./dispatch.ts";
import { mentionFunction, shorten } from "./fact.ts";
import type { History, Scope } from "./history.ts";

/** Code that was expected to run. */
export interface Target {
  /** The call or object that matters. */
  readonly code: Code;
  readonly scope: Scope;
  /** What its line does: "calls `lead()`". Absent if the reader has chosen the line. */
  readonly purpose?: Sentence;
}

/** Makes a target of each piece of code that a node of the scope can run. */
export function toTargets(
  history: History,
  codes: readonly Code[],
  scope: Scope,
  describe: (code: Code) => Sentence,
): Target[] {
  const byStatement = new Map(
    codes.filter(findFunction).map((code) => [findSkippable(code), code]),
  );
  return [...byStatement.values()].flatMap((code) => {
    const nodes = history.selectNodes(code, scope.nodes);
    return nodes.length === 0
      ? []
      : [{ code, scope: { ...scope, nodes }, purpose: describe(code) }];
  });
}

/** Returns the calls of a method of the context. */
export function listContextCalls({ recording: { tree } }: History, method: string): Code[] {
  const calls = tree.filter(({ kind, name }) => kind === "call" && isSameName(name, method));
  const direct = calls.filter((call) => findReceiver(call) && !isSelf(findReceiver(call)));
  return direct.length > 0 ? direct : calls;
}

/** Returns the calls that name a function of the program. */
export function listCalls(history: History, callee: Code): Code[] {
  const { tree } = history.recording;
  const name = isConstructor(callee) ? callee.className : callee.name;
  const callsOther = (call: Code) =>
    history.listRuns(call).some((run) => run.callee?.code !== callee) ||
    /(context|ctx)$/.test(findReceiver(call)?.text ?? "") ||
    (isSelf(findReceiver(call)) && findClassName(call) !== callee.className &&
      tree.some((code) => code.name === name && code.className === findClassName(call)));
  return tree.filter((code) => code.kind === "call" && code.name === name && !callsOther(code));
}

/** Returns the code that makes messages of some types. If none does, all calls of `send`. */
export function listSenders(history: History, types: readonly string[], scope: Scope): Target[] {
  const { tree } = history.recording;
  const makers = tree.filter((code) => {
    const label = findMadeLabel(code, tree);
    return label !== undefined && types.some((type) => namesLabel(label, type));
  });
  if (makers.length > 0) {
    const nameOf = (code: Code) => ({ code: shorten(findMadeLabel(code, tree)!.name ?? "") });
    return toTargets(history, makers, scope, (code) => words`makes the message ${nameOf(code)}`);
  }
  const sends = listContextCalls(history, "send").filter(({ children }) =>
    types.length === 0 || !children.some((child) => findMadeLabel(child, tree))
  );
  return toTargets(history, sends, scope, describeCall);
}

export function describeCall(call: Code): Sentence {
  return words`calls ${mentionFunction(call)}`;
}

/** Returns each time that a target ran, with its value if it has one. */
export function listRuns(history: History, { code, scope }: Target): readonly Report[] {
  const runs = history.listRuns(code, scope);
  return runs.length > 0 ? runs : history.listRuns(findSkippable(code), scope);
}
