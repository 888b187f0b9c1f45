import type { NodeId } from "@/engine/types.ts";
import { type Code, findChild, findClassName, isConstructor } from "../recording/code_tree.ts";
import { readField } from "../recording/operands.ts";
import {
  isSetterCall,
  type Recording,
  type Report,
  type Request,
  type Turn,
} from "../recording/recording.ts";

/** Some nodes during some steps. Both ends belong to it. */
export interface Scope {
  readonly nodes: readonly NodeId[];
  readonly from: number;
  readonly to: number;
}

/** The recording of a whole run, indexed for questions. All lists are in the order of the run. */
export class History {
  readonly requests: readonly Request[];
  readonly #bySite = new Map<Code, Report[]>();
  readonly #byVariable = new Map<number | undefined, Report[]>();
  readonly #byObject = new Map<number | undefined, Report[]>();
  readonly #firstSights = new Map<number | undefined, Report>();
  readonly #withParts = new Map<number | undefined, Report[]>();
  readonly #contexts = new Set<number>();
  readonly #contextNames = new Set<string>();
  readonly #nodesByClass = new Map<string, Set<NodeId>>();

  constructor(readonly recording: Recording) {
    this.requests = recording.turns.flatMap(({ requests }) => requests);
    for (const { reports } of recording.turns) for (const report of reports) this.#add(report);
  }

  /** Returns each time that a function, statement or expression ran. */
  listRuns(code: Code, scope?: Scope): readonly Report[] {
    const runs = this.#bySite.get(code) ?? [];
    return scope === undefined ? runs : runs.filter(({ frame }) => isInScope(frame.turn, scope));
  }

  listTurns(scope: Scope): Turn[] {
    return this.recording.turns.filter((turn) => isInScope(turn, scope));
  }

  /** Returns the writes of a variable before it was read, in all calls. */
  listWrites({ code, order }: Report): Report[] {
    return this.#byVariable.get(code.variable)?.filter((write) => write.order < order) ?? [];
  }

  /** Returns the writes to an object's fields, and its other changes, before a report. */
  listChanges(object: Report, { order }: Report = object): Report[] {
    return this.#byObject.get(object.value.object)?.filter((change) => change.order < order) ?? [];
  }

  /** Returns the reports that have an object's parts. */
  listWithParts({ value }: Report): readonly Report[] {
    return this.#withParts.get(value.object) ?? [];
  }

  /** Returns whether code reads as one that had a node's context as its value. */
  isContext(code: Code | undefined): boolean {
    return code !== undefined && this.#contextNames.has(code.text);
  }

  /** Returns where the program made an object, or first got it. */
  findFirstSight(object: Report): Report {
    return this.#firstSights.get(object.value.object) ?? object;
  }

  /** Leaves out the nodes that cannot run some code, since they use another class. */
  selectNodes(code: Code, nodes: readonly NodeId[]): NodeId[] {
    const users = this.#nodesByClass.get(findClassName(code) ?? "");
    return nodes.filter((node) => users?.has(node) ?? this.recording.nodes.includes(node));
  }

  #add(report: Report): void {
    const { kind, code, value, frame } = report;
    if (kind !== "change") append(this.#bySite, code, report);
    if (value.object !== undefined && !this.#firstSights.has(value.object)) {
      this.#firstSights.set(value.object, report);
    }
    if (value.parts !== undefined) append(this.#withParts, value.object, report);
    const isFirstInput = code.position === 0 && !code.path && frame.turn.input.kind === "start" &&
      isConstructor(frame.code) && !frame.caller?.code;
    if (isFirstInput && value.object !== undefined) this.#contexts.add(value.object);
    if (this.#contexts.has(value.object ?? 0)) this.#contextNames.add(code.text);
    const isInPlace = isUpdate(report) && this.findFirstSight(report) !== report;
    if (kind === "change" || isFieldCopy(report) || isInPlace) {
      append(this.#byObject, value.object, report);
    } else if (kind === "write" && code.kind === "name") {
      append(this.#byVariable, code.variable, report);
    } else if (kind === "write" && !isSetterCall(report)) {
      append(this.#byObject, readField(report).object?.value.object, report);
    } else if (kind === "enter" && code.className !== undefined && !frame.caller?.code) {
      const nodes = this.#nodesByClass.get(code.className) ?? new Set();
      this.#nodesByClass.set(code.className, nodes.add(frame.turn.node));
    }
  }
}

function isInScope({ node, step }: Turn, { nodes, from, to }: Scope): boolean {
  return from <= step && step <= to && nodes.includes(node);
}

/** Returns whether a call has copied fields into its result, as when a program restores its state. */
export function isFieldCopy({ code }: Report): boolean {
  return code.kind === "call" &&
    (findChild(code, "callee")?.text ?? "") === code.dialect.fieldCopier;
}

/** Returns whether a write also reads its target, as `+=` does. It may change an object in place. */
export function isUpdate({ kind, code: { parent, dialect } }: Report): boolean {
  return kind === "write" && parent?.kind === "assignment" && parent.name !== undefined &&
    !dialect.conditionalAssignments.includes(parent.name);
}

function append<Key>(lists: Map<Key, Report[]>, key: Key, report: Report): void {
  if (key === undefined) return;
  if (lists.has(key)) lists.get(key)!.push(report);
  else lists.set(key, [report]);
}
