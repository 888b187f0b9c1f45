/** Finds the code that could have done something: called a function, sent a message, set a timer. */
import { describePayload } from "@/engine/world/notation.ts";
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
import { findMadeLabel, type Label } from "./dispatch.ts";
import { mentionFunction, shorten } from "./fact.ts";
import type { History, Scope } from "./history.ts";
import type { Subject } from "./subject.ts";

/** Code that was expected to run. */
export interface Target {
  /** The call or object that matters. */
  readonly code: Code;
  readonly scope: Scope;
  /** What its line does: "calls `lead()`". Absent if the reader has chosen the line. */
  readonly purpose?: Sentence;
  readonly subject?: Subject;
}

/** Some kinds of messages, and where a message has its label. Without labels: all messages. */
export interface MessageKinds {
  readonly labels: readonly Label[];
  readonly path?: readonly string[];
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
    history.isContext(findReceiver(call)) ||
    (isSelf(findReceiver(call)) && findClassName(call) !== callee.className &&
      tree.some((code) => code.name === name && code.className === findClassName(call)));
  return tree.filter((code) => code.kind === "call" && code.name === name && !callsOther(code));
}

/** Returns the code that makes some kinds of messages. If none does, the calls of `send` that may. */
export function listSenders(
  history: History,
  { labels, path }: MessageKinds,
  scope: Scope,
): Target[] {
  const classes = path ? [] : labels.flatMap((type) => listClasses(history, `${type}`));
  const findLabel = (code: Code) => {
    const { forms = [], isClass } = findMadeLabel(code, path) ?? {};
    const isApiType = (form: Label) => isClass && classes.includes(form);
    return forms.find((form) => labels.includes(form) || isApiType(form));
  };
  const makers = history.recording.tree.filter((code) => findLabel(code) !== undefined);
  if (makers.length > 0) {
    return toTargets(
      history,
      makers,
      scope,
      (code) => words`makes the message ${mentionLabel(findLabel(code)!, path)}`,
    );
  }
  const sends = listContextCalls(history, "send").filter(({ children }) =>
    labels.length === 0 || !children.some((child) => findMadeLabel(child, path))
  );
  return toTargets(history, sends, scope, describeCall);
}

/**
 * Returns the classes of an API's message: the one named after its type, and the program's subclasses.
 * It misses a subclass that was never sent, if the outline names its base nowhere.
 */
function listClasses({ recording: { tree, messages } }: History, type: string): Label[] {
  const named = tree.flatMap(({ constant }) =>
    constant?.isClass && isSameName(`${constant.forms[0]}`, type) ? constant.forms : []
  );
  const sent = messages.filter((each) => each.type === type)
    .flatMap(({ payload }) => describePayload(payload).types?.name ?? []);
  return [...new Set([...named, ...sent])];
}

/** Quotes the label of a message. A number needs its key: `type: 1`. */
export function mentionLabel(label: Label, path: readonly string[] = []): Sentence {
  return [{
    code: shorten([...typeof label === "number" ? path.slice(-1) : [], label].join(": ")),
  }];
}

export function describeCall(call: Code): Sentence {
  return words`calls ${mentionFunction(call)}`;
}

/** Returns each time that a target ran for its subject, with its value if it has one. */
export function listRuns(history: History, { code, scope, subject }: Target): readonly Report[] {
  const runs = history.listRuns(code, scope);
  return (runs.length > 0 ? runs : history.listRuns(findSkippable(code), scope)).filter((run) =>
    !subject?.isOther(run)
  );
}
