/** Follows a value back through the copies that were made of it, to the line that chose it. */
import { words } from "@/explanations/sentence.ts";
import {
  findChild,
  findCreatedClass,
  findFunction,
  isCallOf,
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
  toKey,
} from "../recording/operands.ts";
import {
  findReport,
  type Frame,
  isAbsent,
  isRestart,
  isSameValue,
  listCallers,
  type Report,
} from "../recording/recording.ts";
import { type Fact, factAt, mentionCode, mentionFunction, shorten } from "./fact.ts";
import { type History, isFieldCopy, isUpdate } from "./history.ts";
import { findOriginOfInput, findOriginOnDisk, type Origin } from "./origins.ts";
import { Edits } from "./part_origins.ts";
import type { StoredValue } from "./writers.ts";

/** Maximum number of values that one question follows. */
const VISITS_MAX = 200;

/** Maximum number of lines that are named for the parts of one collection. */
const PART_WRITES_MAX = 12;

/** A part of an object whose origin is sought: the keys that lead to it, and where it was read. */
interface Part {
  readonly path: readonly string[];
  readonly read: Report;
  /** True beyond a message or the disk, where objects have other identities. */
  readonly isCopy?: boolean;
}

/** Collects the facts about one value. Each write that it names had the value that was read. */
export class ValueTracer {
  readonly facts: Fact[] = [];
  /** The variables, fields and keys that were read on the way. */
  readonly stored: StoredValue[] = [];
  /** True if the facts explain several parts of a collection. */
  hasListedParts = false;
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
    if (this.#traceMember(report)) return;
    if (code.kind === "name" || code.kind === "field" || isLookup(report)) {
      return this.#traceHolder(this.#traceParts(report));
    }
    for (const operand of code.kind === "logic" ? listDeciding(report) : listOperands(report)) {
      this.trace(operand);
    }
  }

  /** Finds out why a variable, field or key had a value, whatever has happened inside that value. */
  #traceHolder(read: Report | undefined): void {
    if (read === undefined || isSelf(read.code)) return;
    if (read.code.kind === "name") this.#traceVariable(read);
    else if ((read.code.kind === "field" && !read.callee) || isLookup(read)) this.#traceField(read);
    else if (read.code.kind === "field") this.#traceResult(read);
    else this.trace(read);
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
    if (declaration === undefined) return;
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
    const [object, key] = listOperands(read);
    if (object === undefined || this.#history.isContext(object.code)) return;
    // The inner links of `a?.b.c` have no reports.
    const links = listAround(object.code.parent).filter(({ id, role }) =>
      id > read.code.id && role !== "callee"
    );
    const path = [
      ...links.map(({ kind, name }) => kind === "field" ? name : undefined),
      isLookup(read) ? toKey(key.value) : readField(read).key,
    ];
    const isObject = object.value.object !== undefined;
    const isWhole = !isObject || path.includes(undefined) ||
      (key === undefined && this.#isSize(read, object));
    const count = this.facts.length;
    const isKnown = isWhole || this.#tracePart(object, { path: path as string[], read });
    if (this.facts.length > count) return;
    if (isWhole) this.trace(object);
    else if (isKnown) this.#traceHolder(object);
    if (key?.code.kind !== "name") this.trace(key);
    if (isObject) this.stored.push({ read, write: this.#history.findFirstSight(object) });
  }

  /** Returns whether a field is a number that a collection keeps about itself. */
  #isSize({ code, value }: Report, object: Report): boolean {
    const { parts, all } = new Edits(this.#history, object);
    if (parts === undefined) {
      return all.some(({ report }) => report.kind === "change") && !isSelf(object.code);
    }
    return value.brief === String(parts.length) &&
      !parts.some(({ key }) => key && toKey(key) === code.name);
  }

  /** Names the line that added or removed the item for which a collection is tested. */
  #traceMember(test: Report): boolean {
    const isMethod = isCallOf(test.code, "memberMethods") && test.callee === undefined;
    if (!isMethod && (test.code.kind !== "comparison" || test.code.name !== "member")) return false;
    const [collection, item] = isMethod ? listOperands(test) : listOperands(test).reverse();
    if (item === undefined || collection.value.object === undefined) return false;
    const edits = new Edits(this.#history, collection);
    const isList = edits.parts?.some(({ key }) => !key);
    if (isList && !edits.parts?.some(({ value }) => isSameValue(value, item.value))) return false;
    const { write, first } = edits.findOrigin(
      isList ? { value: item.value } : { key: toKey(item.value) },
    );
    if (write !== undefined) this.#addFieldWrite(write, collection);
    else if (first !== undefined) this.#traceHolder(edits.original);
    return true;
  }

  /**
   * Names the line behind each part of a collection, the latest first, or else its last change. Returns
   * the read to go on with, if some parts are as old as the collection.
   */
  #traceParts(read: Report): Report | undefined {
    const edits = new Edits(this.#history, read);
    const { parts = [], all: [last] } = edits;
    if (last === undefined || isFieldCopy(last.report)) return read;
    const origins = parts.map(({ key, value }, index) =>
      edits.findOrigin({ key: key ? toKey(key) : String(index), value })
    );
    const hasShrunk = (last.before?.length ?? 0) > parts.length ||
      !origins.some(({ write, first }) => write ?? first);
    const writes = [
      ...new Set([
        ...hasShrunk ? [last.report] : [],
        ...origins.flatMap(({ write }) => write ?? []),
      ]),
    ]
      .sort((one, other) => other.order - one.order);
    for (const write of writes.slice(0, PART_WRITES_MAX)) this.#addFieldWrite(write, read);
    if (writes.length > PART_WRITES_MAX || (edits.parts === undefined && edits.all.length > 1)) {
      this.facts.push({
        sentence: words`Earlier changes of ${mentionCode(read.code)} are left out.`,
      });
    }
    this.hasListedParts ||= writes.length > 1;
    return origins.some(({ first }) => first) ? edits.original : undefined;
  }

  /**
   * Finds the line that put a part into an object, as the object was at a moment. Returns false if the
   * record does not tell.
   */
  #tracePart(object: Report, part: Part, moment = object): boolean {
    if (this.#visitCount++ > VISITS_MAX) return false;
    const { path: [key, ...rest], read, isCopy } = part;
    const edits = new Edits(this.#history, object, moment);
    const isMissing = isAbsent(read) ||
      (isLookup(read) && edits.parts?.every((each) => each.key && toKey(each.key) !== key));
    const isComparable = rest.length === 0 && !isMissing &&
      !(isCopy && read.value.object !== undefined);
    const { write, first } = edits.findOrigin({
      key,
      value: isComparable ? read.value : undefined,
    });
    const copy = edits.all.find(({ report }) => isFieldCopy(report))?.report;
    if (copy !== undefined && copy.order > (write?.order ?? -1)) {
      this.facts.push(factAt(copy, ["copied fields into the object"]));
      const source = listArguments(copy).at(-1)!;
      if (source.value.object === undefined) this.trace(source);
      else this.#tracePart(source, part);
    }
    const isOfKey = edits.all.some(({ report, isWhole }) => report === write && !isWhole);
    if (isOfKey && rest.length > 0) return this.#tracePart(write!, { ...part, path: rest }, moment);
    if (isOfKey && !isComparable && !mayBeCopy(write!, part)) return false;
    if (write !== undefined) this.#addFieldWrite(write, isLookup(read) ? object : read);
    else if (first?.key !== undefined) {
      this.#traceFirstPart(edits.original, { ...part, path: [first.key, ...rest] }, moment);
    }
    return (write ?? first) !== undefined;
  }

  /** Follows a part that an object has had since the program made it or got it. */
  #traceFirstPart(object: Report, part: Part, moment: Report): void {
    const { path: [key, ...rest], read } = part;
    const first = this.#history.findFirstSight(object);
    if (first.kind === "write") return this.#traceWrite(first, part);
    if (this.#follow(findOriginOnDisk(this.#history, first), part)) return;
    const outer = first.code.kind === "field" ? readField(first) : {};
    if (outer.object !== undefined && outer.key !== undefined) {
      return void this.#tracePart(outer.object, { ...part, path: [outer.key, ...part.path] });
    }
    const operands = listOperands(first);
    const field = findPartIn(first, key);
    const spread = operands.findLast(({ code }) => code.isSpread && first.code.kind === "record");
    if (field === undefined) return spread && void this.#tracePart(spread, part);
    const count = this.facts.length;
    if (rest.length > 0) this.#tracePart(field, { ...part, path: rest }, moment);
    if (this.facts.length > count || (rest.length === 0 && !mayBeCopy(field, part))) return;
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
    const part = { read: write, ...inner, path: [...code.path ?? [], ...inner?.path ?? []] };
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
    if (isUpdate(write)) this.#addPreviousWrite(write);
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
    if (origin?.original && part?.path.length) {
      this.#tracePart(origin.original, { ...part, isCopy: true });
    }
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
  const { kind } = object.code;
  const operands = listOperands(object);
  const named = operands.findLast(({ code }) => code.key === key);
  if (named !== undefined || operands.some(({ code }) => code.isSpread)) return named;
  if (kind === "list") return operands[Number(key)];
  // The outline does not have the fields of a class, so an argument must show its field by name.
  return findCreatedClass(object.code)
    ? operands.find(({ code }) => code.name === key && !code.key)
    : undefined;
}

/** Messages and the disk copy objects, so only simple values can be compared. */
function mayBeCopy({ value }: Report, { read, isCopy = false }: Part): boolean {
  return (isCopy && value.object !== undefined && read.value.object !== undefined) ||
    isSameValue(value, read.value);
}

/** Returns whether a built-in method has read a part of a collection. */
function isLookup(call: Report): boolean {
  return isCallOf(call.code, "lookupMethods") && !call.callee &&
    listOperands(call)[1]?.code.role === "argument";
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
