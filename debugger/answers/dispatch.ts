/**
 * Reads from a function's tests which messages or timers lead to a line. A label is the value by which
 * it tells them apart: the name of a timer, or the class of a message or one of its fields.
 */
import { splitMessage } from "@/engine/counterexamples/message_type.ts";
import type { Data } from "@/engine/types.ts";
import { describePayload } from "@/engine/world/notation.ts";
import { toEngineName } from "@/explanations/engine_names.ts";
import { nameMessageType } from "@/explanations/format_trace_data.ts";
import type { Constant } from "@/languages/probe.ts";
import {
  type Code,
  findChild,
  findCreatedClass,
  findFunction,
  listAroundInFunction,
  listChildren,
} from "../recording/code_tree.ts";
import type { Turn } from "../recording/recording.ts";
import { descend, findInputKind, findInputPart, type InputPart } from "./input_parts.ts";

export type Label = string | number;

/** Stands for a message's class in a path. */
const CLASS = "(class)";

/** The outcome of a test. Undefined if it depends on more than the label. */
type Outcome = boolean | undefined;

/** A comparison or case that tests a part of the input for a constant. */
interface LabelTest extends InputPart {
  readonly code: Code;
  readonly constant: Constant;
}

export class Dispatch {
  /** Undefined for a function that neither handles an input nor tests one. */
  readonly kind: InputPart["kind"] | undefined;
  /** Leads to the label of a message. Undefined if the function treats all alike. */
  readonly path: readonly string[] | undefined;
  readonly tests: readonly LabelTest[];

  constructor(readonly owner: Code, tree: readonly Code[]) {
    const all = tree.filter((code) => findFunction(code) === owner).flatMap((code) =>
      listTests(code, tree)
    );
    const classes = new Set(
      all.filter(({ constant }) => constant.isClass).map(({ constant }) => constant.forms[0]),
    );
    // A single class tells no messages apart.
    const first = all.find(({ constant }) => !constant.isClass || classes.size > 1) ?? all.at(0);
    this.kind = findInputKind(owner) ?? first?.kind;
    this.path = first?.path;
    this.tests = all.filter(({ path }) => String(path) === String(this.path));
  }

  /** Returns undefined if the input lacks the part that the function tests. */
  readLabel({ input }: Turn): Label | undefined {
    if (input.kind === "fire") return this.path?.length ? undefined : input.timer;
    return input.kind === "deliver" ? this.readMessageLabel(input.message) : undefined;
  }

  readMessageLabel(message: Data): Label | undefined {
    const { payload, types } = describePayload(message);
    if (this.path === undefined) return nameMessageType(payload, types);
    if (this.path[0] === CLASS) return types?.name;
    const label = this.path.reduce(
      (part, key) => Object(part)[key] ?? Object(part)[toEngineName(key)],
      payload,
    );
    return typeof label === "string" || typeof label === "number" ? label : undefined;
  }

  /** Returns whether a test, or the subject of a switch, depends on the label alone. */
  isTest(test: Code): boolean {
    return this.tests.some(({ code }) =>
      code === test || (code.kind === "case" && code.parent === test.parent)
    );
  }

  /**
   * Returns whether the tests on the way to some code let an input with this label pass.
   *
   * @param reached code that the input is known to have reached. The tests before it do not count.
   */
  admits(target: Code, label: Label, reached?: Code): boolean {
    const isAhead = (code: Code) => reached === undefined || code.end > reached.start;
    const decide = (code: Code) => {
      const test = findChild(code, "test")!;
      return isAhead(test) ? this.#decide(test, label) : undefined;
    };
    return listAroundInFunction(target).every((code) => {
      const { parent, role, id } = code;
      if (code.kind === "case") {
        return !isAhead(findChild(parent, "subject")!) || this.#admitsCase(code, label);
      }
      const isBranch = parent?.kind === "if" && role !== "test";
      if (isBranch && decide(parent) === (role === "else")) return false;
      return !listChildren(parent!, role).some((each) =>
        each.id < id && each.kind === "if" && listChildren(each, "then").at(-1)?.kind === "exit" &&
        decide(each)
      );
    });
  }

  #matches(test: Code, label: Label): Outcome {
    const own = this.tests.filter(({ code }) => code === test);
    return own.length === 0
      ? undefined
      : own.some(({ constant }) => constant.forms.includes(label));
  }

  #decide(test: Code, label: Label): Outcome {
    if (test.kind !== "logic") {
      const isEqual = this.#matches(test, label);
      return isEqual === undefined ? undefined : isEqual !== (test.name === "unequal");
    }
    const outcomes = test.children.map((operand) => this.#decide(operand, label));
    if (test.name === "and" && outcomes.includes(false)) return false;
    if (test.name === "or" && outcomes.includes(true)) return true;
    if (outcomes.includes(undefined)) return undefined;
    return test.name === "not" ? !outcomes[0] : outcomes[0];
  }

  #admitsCase(own: Code, label: Label): boolean {
    const cases = listChildren(own.parent!, "body");
    const matches = this.#matches(own, label) ?? !cases.some((each) => this.#matches(each, label));
    const previous = cases[cases.indexOf(own) - 1];
    const fallsThrough = previous !== undefined && findChild(previous, "body") === undefined;
    return matches || (fallsThrough && this.#admitsCase(previous, label));
  }
}

/**
 * Returns the label of the message that some code makes.
 *
 * @param path leads to the label. Default: the message's class, or the field that the engine reads.
 */
export function findMadeLabel(code: Code, path?: readonly string[]): Constant | undefined {
  const created = findCreatedClass(code);
  const key = path?.at(-1);
  if (created && (path === undefined || key === CLASS)) return created;
  if (code.kind === "list") return code.children[Number(key)]?.constant;
  if (code.kind !== "record" && !created) return undefined;
  const parts = code.children.filter(({ role }) => role === "value" || role === "argument");
  const named = parts.find((each) =>
    each.key !== undefined && (path ? each.key === key : splitMessage({ [each.key]: "any" }).type)
  );
  return (named ?? (created && parts.find((each) => !each.key && each.constant)))?.constant;
}

function listTests(code: Code, tree: readonly Code[]): LabelTest[] {
  const test = (part: InputPart | undefined, { constant }: Code): LabelTest[] => {
    if (part === undefined || constant === undefined) return [];
    return [{ ...descend(part, constant.isClass ? [CLASS] : [])!, code, constant }];
  };
  if (code.kind === "comparison" && code.name !== undefined && code.name !== "member") {
    const [left, right] = code.children;
    return [...test(findInputPart(left, tree), right), ...test(findInputPart(right, tree), left)];
  }
  if (code.kind !== "case") return [];
  const subject = findInputPart(findChild(code.parent, "subject"), tree);
  return listChildren(code, "test").flatMap((each) => [
    ...test(subject, each),
    ...each.children.flatMap((inner) =>
      inner.key ? test(descend(subject, [inner.key]), inner) : []
    ),
  ]);
}
