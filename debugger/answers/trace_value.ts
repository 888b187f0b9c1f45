/** Follows a value back through the copies that were made of it, to the line that chose it. */
import { words } from "@/explanations/sentence.ts";
import {
  findChild,
  findFunction,
  isSelf,
  listAround,
  listChildren,
} from "../recording/code_tree.ts";
import {
  findSource,
  listArguments,
  listDeciding,
  listOperands,
  readField,
} from "../recording/operands.ts";
import {
  findReport,
  type Frame,
  isRestart,
  isSameValue,
  type Report,
} from "../recording/recording.ts";
import { type Fact, factAt, mentionCode, mentionFunction, shorten } from "./fact.ts";
import { type History, isAssignCall } from "./history.ts";
import { findOriginOfInput, findOriginOnDisk, type Origin } from "./origins.ts";
import type { StoredValue } from "./writers.ts";

/** Maximum number of values that one question follows. */
const VISITS_MAX = 200;

/** Methods whose result says more about their collection than about their argument. */
const LOOKUPS = ["get", "has", "includes"];

/** A part of an object whose origin is sought: the keys that lead to it, and where it was read. */
interface Part {
  readonly path: readonly string[];
  readonly read: Report;
}

/** Collects the facts about one value. Each write that it names had the value that was read. */
export class ValueTracer {
  readonly facts: Fact[] = [];
  /** The variables, fields and keys that were read on the way. */
  readonly stored: StoredValue[] = [];
  readonly #history: History;
  #visitCount = 0;

  constructor(history: History) {
    this.#history = history;
  }

  /** Adds the facts behind the value of an expression, a write or a change. */
  trace(report: Report | undefined): void {
    if (report === undefined || isSelf(report.code) || this.#visitCount++ > VISITS_MAX) return;
    const { kind, code, frame, place } = report;
    if (kind === "write") return this.#traceWrite(report);
    if (kind === "change") {
      const call = frame.reports[place + 1];
      if (call?.code.kind === "call") listArguments(call).forEach((each) => this.trace(each));
      return this.trace(findReport(code, report));
    }
    if (this.#traceResult(report)) return;
    if (this.#follow(findOriginOnDisk(this.#history, report))) {
      return void this.stored.push({ read: report, write: report });
    }
    if (code.kind === "name") return this.#traceVariable(report);
    if (code.kind === "field") return this.#traceField(report);
    const operands = code.kind === "logic" ? listDeciding(report) : listOperands(report);
    const isLookup = code.kind === "call" && LOOKUPS.includes(code.name ?? "");
    for (const operand of isLookup ? operands.slice(0, 1) : operands) this.trace(operand);
  }

  /** Names the `return` of the program's function that gave a call its value. */
  #traceResult({ callee, value }: Report): boolean {
    const result = callee?.reports.findLast(({ code }) => code.parent?.kind === "exit");
    if (callee?.code === undefined || result === undefined) return false;
    const isCallback = callee.code.role === "argument";
    if (!isCallback && !isSameValue(result.value, value)) return false;
    const deed = isCallback
      ? ["gave its last result"]
      : words`returned from ${mentionFunction(callee.code)}`;
    this.facts.push(factAt(result, deed));
    this.trace(result);
    return !isCallback;
  }

  #traceVariable(read: Report, { goesOn } = { goesOn: true }): void {
    const declaration = this.#history.recording.tree[read.code.variable ?? -1];
    if (declaration === undefined || this.#traceChange(read)) return;
    const owner = findFunction(declaration);
    const call = listCallers(read.frame).find(({ code }) => code !== undefined && code === owner);
    const write = this.#history.listWrites(read).findLast(({ frame }) =>
      call ? listCallers(frame).includes(call) : frame.turn.node === read.frame.turn.node
    );
    if (write !== undefined && isSameValue(write.value, read.value)) {
      this.stored.push({ read, write });
      const isCopy = write.code.role === "parameter" ||
        (write.code.path?.length && findSource(write)?.code.kind === "name");
      if (!isCopy) this.facts.push(describeWrite(write));
      if (goesOn) this.#traceWrite(write);
      return;
    }
    if (owner !== undefined || declaration.role !== "target") return;
    const sentence = words`defines ${mentionCode(declaration)} at the top level.`;
    this.facts.push({ code: declaration, sentence });
  }

  #traceField(read: Report): void {
    if (/\b(context|ctx)\.(id|peers)\b/.test(read.code.text) || this.#traceChange(read)) return;
    const [object] = listOperands(read);
    // The inner links of `a?.b.c` have no reports.
    const links = listAround(object?.code.parent).filter(({ id }) => id > read.code.id);
    const path = [
      ...links.map(({ kind, name }) => kind === "field" ? name : undefined),
      readField(read).key,
    ];
    const count = this.facts.length;
    if (object?.value.object !== undefined && path.every((key) => key !== undefined)) {
      this.#tracePart(object, { path, read });
    }
    if (this.facts.length === count) this.#traceWhole(read);
  }

  /** Follows an object in place of a part that no line has written, such as a list's length. */
  #traceWhole(read: Report): void {
    const [object, key] = listOperands(read);
    if (object === undefined) return;
    this.trace(object);
    if (key?.code.kind !== "name") this.trace(key);
    if (object.value.object === undefined) return;
    this.stored.push({ read, write: this.#history.findFirstSight(object) });
  }

  /** Names the last change of a collection or other object, if it had one. */
  #traceChange(read: Report): boolean {
    const change = this.#history.listChanges(read).at(-1);
    if (change === undefined || !["name", "field"].includes(change.code.kind)) return false;
    // For `a[b]`, a write under another key explains nothing.
    const isIndexed = read.code.role === "object" &&
      findChild(read.code.parent, "key") !== undefined;
    if (isIndexed && change.kind === "write") return false;
    this.#addFieldWrite(change, read);
    return true;
  }

  /** Finds the line that put a part into an object, as the object was at a moment. */
  #tracePart(object: Report, { path: [key, ...rest], read }: Part, moment = object): void {
    if (this.#visitCount++ > VISITS_MAX) return;
    const changes = this.#history.listChanges(object, moment);
    const write = changes.findLast((each) => each.kind === "write" && readField(each).key === key);
    const part = { path: [key, ...rest], read };
    const assign = changes.findLast(isAssignCall);
    if (assign !== undefined && assign.order > (write?.order ?? -1)) {
      this.facts.push(factAt(assign, ["copied fields into the object"]));
      const source = listArguments(assign).at(-1)!;
      if (source.value.object === undefined) this.trace(source);
      else this.#tracePart(source, part);
    }
    if (write && rest.length > 0) return this.#tracePart(write, { path: rest, read }, moment);
    if (write && mayBeCopy(write, read)) return this.#addFieldWrite(write, read);
    const change = changes.findLast(({ kind }) => kind === "change");
    if (change && object.code !== findChild(read.code, "object")) this.#addFieldWrite(change, read);
    // A method such as `sort` may have moved the part.
    if (write === undefined && change === undefined) this.#traceFirstPart(object, part, moment);
  }

  /** Follows a part that an object has had since the program made it or got it. */
  #traceFirstPart(object: Report, part: Part, moment: Report): void {
    const { path: [key, ...rest], read } = part;
    const first = this.#history.findFirstSight(object);
    if (first.kind === "write") return this.#traceWrite(first, part);
    if (this.#follow(findOriginOnDisk(this.#history, first), part)) return;
    const outer = first.code.kind === "field" ? readField(first) : {};
    if (outer.object !== undefined && outer.key !== undefined) {
      return this.#tracePart(outer.object, { path: [outer.key, ...part.path], read });
    }
    const operands = listOperands(first);
    const field = findPartIn(first, key);
    const spread = operands.findLast(({ code }) => code.isSpread && first.code.kind === "record");
    if (field === undefined) return spread && this.#tracePart(spread, part);
    const count = this.facts.length;
    if (rest.length > 0) this.#tracePart(field, { path: rest, read }, moment);
    if (this.facts.length > count || (rest.length === 0 && !mayBeCopy(field, read))) return;
    this.facts.push(
      factAt(
        field,
        words`filled in ${{ code: first.code.kind === "list" ? `[${key}]` : shorten(key) }}`,
      ),
    );
    this.stored.push({ read, write: field });
    if (field.code.kind === "name") this.#traceVariable(field, { goesOn: false });
    else if (isRestart(field)) this.trace(object);
  }

  /** Goes on from a write to what was written, or to a part of that. */
  #traceWrite(write: Report, inner?: Part): void {
    const { code, frame } = write;
    const part = { path: [...code.path ?? [], ...inner?.path ?? []], read: inner?.read ?? write };
    if (code.role === "parameter" && frame.caller?.code === undefined) {
      return void this.#follow(findOriginOfInput(this.#history, write), part);
    }
    const argument = code.role === "parameter" ? findArgument(write) : undefined;
    const source = argument ?? findSource(write);
    const isItem = argument === undefined && !["assignment", "case"].includes(code.parent!.kind);
    const count = this.facts.length;
    if (source && !isItem && part.path.length > 0) this.#tracePart(source, part);
    if (this.facts.length > count) return;
    if (argument !== undefined && !["name", "field"].includes(argument.code.kind)) {
      this.facts.push(factAt(argument, words`passed it to ${mentionFunction(frame.code!)}`));
    }
    this.trace(source ?? findCollection(frame));
    // `+=` reads its target, too.
    if (code.parent?.kind === "assignment" && code.parent.name !== undefined) {
      this.#addPreviousWrite(write);
    }
  }

  #addPreviousWrite(write: Report): void {
    const { object, key } = readField(write);
    const previous = object === undefined
      ? this.#history.listWrites(write).findLast(({ frame }) =>
        frame.turn.node === write.frame.turn.node
      )
      : this.#history.listChanges(object, write)
        .findLast((each) => each.kind === "write" && readField(each).key === key);
    if (previous !== undefined) this.facts.push(describeWrite(previous));
  }

  #addFieldWrite(write: Report, read: Report): void {
    this.facts.push(describeWrite(write));
    this.stored.push({ read, write });
    // After a restart, the question is what the disk had.
    if (isRestart(write) && write.frame.turn !== read.frame.turn) this.trace(write);
  }

  #follow(origin: Origin | undefined, part?: Part): boolean {
    this.facts.push(...origin?.facts ?? []);
    if (origin?.original && part?.path.length) this.#tracePart(origin.original, part);
    return origin !== undefined;
  }
}

function describeWrite(write: Report): Fact {
  return factAt(
    write,
    words`${write.kind === "write" ? "set" : "changed"} ${mentionCode(write.code)}`,
  );
}

/** Returns the operand that became a part of a new object. */
function findPartIn(object: Report, key: string): Report | undefined {
  const { kind, name = "" } = object.code;
  const operands = listOperands(object);
  const named = operands.findLast(({ code }) => code.key === key);
  if (named !== undefined || operands.some(({ code }) => code.isSpread)) return named;
  if (kind === "list") return operands[Number(key)];
  // The outline does not have the fields of a dataclass, so an argument must show its field by name.
  return kind === "call" && /^[A-Z]/.test(name)
    ? operands.find(({ code }) => code.name === key && !code.key)
    : undefined;
}

/** Messages and the disk copy objects, so only simple values can be compared. */
function mayBeCopy({ value }: Report, read: Report): boolean {
  return (value.object !== undefined && read.value.object !== undefined) ||
    isSameValue(value, read.value);
}

/** Returns a frame and the frames that wait for it, the innermost first. */
function listCallers(frame: Frame): Frame[] {
  const frames = [frame];
  while (frames.at(-1)!.caller) frames.push(frames.at(-1)!.caller!);
  return frames;
}

/** Returns the argument that the program has passed for a parameter. */
function findArgument({ code, value, frame }: Report): Report | undefined {
  const entry = { frame: frame.caller!, place: frame.callerPlace };
  const call = entry.frame.reports[entry.place - 1]?.code.parent;
  if (call?.kind !== "call" || frame.code?.role === "argument") return undefined;
  const all = listChildren(call, "argument");
  const argument = findReport(
    all.find(({ key }) => key === code.name) ?? all[code.position ?? -1],
    entry,
  );
  const fits = code.path?.length
    ? call.name === frame.code?.name
    : argument && isSameValue(argument.value, value);
  return fits ? argument : undefined;
}

/** Returns `list` for a call of the function in `list.filter((item) => …)`. */
function findCollection({ code, caller, callerPlace }: Frame): Report | undefined {
  const collection = findChild(findChild(code?.parent, "callee"), "object");
  return caller && findReport(collection, { frame: caller, place: callerPlace });
}
