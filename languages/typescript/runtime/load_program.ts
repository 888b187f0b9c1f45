import { copyData } from "@/engine/world/copy_data.ts";
import { type Exports, type Guest, GuestError } from "@/engine/world/guest.ts";
import type { Program, ProgramListeners } from "@/languages/language.ts";
import { LoadError } from "@/languages/load_error.ts";
import { SHARED_DATE } from "./create_date.ts";
import { KNOWN_GLOBALS } from "./known_globals.ts";
import { METER, Meter } from "./meter.ts";
import { createNodeGlobals, type NodeSources } from "./node_globals.ts";
import { NodeInstances } from "./node_instances.ts";
import { prepare, type PreparedProgram } from "./prepare.ts";
import { REPORTER } from "./probe/reporter.ts";
import type { Compartment, Realm } from "./realm.ts";

/** Maximum length of an exception's message. */
const MESSAGE_LENGTH_MAX = 300;
/** Maximum number of unexpected exports named in an error message. */
const EXPORTS_SHOWN_MAX = 5;
/** Maximum number of characters of an export's name in an error message. */
const NAME_LENGTH_MAX = 40;
/** The description of an error with a message of `describeUnknownName`. */
const MISSING_GLOBAL_TEXT = /^ReferenceError: \w+ is not available here/;

export interface GuestOptions extends ProgramListeners {
  /**
   * True: evaluates the program again for each node, even if the program has no state of its own.
   * Used in benchmarks.
   */
  readonly isAlwaysFresh?: boolean;
  /** True: the program keeps track of its line. Default: only if the engine reports no lines. */
  readonly tracksLines?: boolean;
  /** Maximum fuel of all calls together. Default: `FUEL_TOTAL`. */
  readonly fuelTotal?: number;
}

/** A guest (the learner's program that plays the nodes), with a result of static analysis. */
export interface SandboxedGuest extends Guest {
  /** False if copying a node's fields would miss some of its state. */
  readonly isCopyable: boolean;
}

/**
 * Loads a learner's program into a compartment of its own, with a fuel meter.
 *
 * @throws GuestError with a message for the learner, if it cannot be loaded or lacks an export.
 */
export function loadProgram(
  realm: Realm,
  { source, exports }: Pick<Program, "source" | "exports">,
  options: GuestOptions = {},
): SandboxedGuest {
  const { onLine, onLog, probe, tracksLines = !realm.hasCallSites } = options;
  const prepared = prepare(source, { tellsLines: onLine !== undefined, tracksLines, probe });
  const meter = new Meter(realm.lineOf, onLine, options.fuelTotal);
  const explain = createExplain(meter, prepared);
  const evaluate = compile(realm, prepared, { meter, onLog });
  const evaluateAndCheck = (sources?: NodeSources) => {
    const evaluated = runMetered(meter, () => evaluate(sources), explain);
    checkExports(evaluated.exports, exports);
    return evaluated;
  };
  const nodeInstances = new NodeInstances({
    check: (sources) => evaluateAndCheck(sources).exports,
    evaluate: (sources) => evaluate(sources, { isMuted: true }).exports,
    findLine: () => meter.findLine(new Error()),
  });
  let sharedExports: Exports | undefined;
  /** The value that `explain` has described last, and the line that threw it. */
  let explained: { readonly thrown?: unknown; readonly line?: number } = {};
  return {
    source,
    isCopyable: prepared.isCopyable,
    instantiate(random) {
      if (prepared.usesNodeGlobals) return nodeInstances.instantiate(random);
      if (prepared.statelessNames === undefined || options.isAlwaysFresh) {
        return evaluateAndCheck().exports;
      }
      return sharedExports ??= realm.freezeDeep(evaluateAndCheck()).exports;
    },
    restart: (exports) => nodeInstances.restart(exports),
    enter() {
      nodeInstances.random.reset();
      meter.start();
    },
    leave(thrown) {
      if (thrown !== undefined) meter.rememberLine(thrown);
      meter.stop();
    },
    countOwnWork: () => meter.work,
    explain(thrown) {
      explained = { thrown, line: meter.findLine(thrown) };
      return explain(thrown, explained.line);
    },
    locate(thrown) {
      // Reading the line again could run the program's code again, such as a getter.
      const line = thrown === explained.thrown ? explained.line : undefined;
      return line === undefined ? undefined : { line };
    },
    withLineListener: (onLine) => loadProgram(realm, { source, exports }, { onLine }),
    withLogListener: (onLog) =>
      source.includes("console") ? loadProgram(realm, { source, exports }, { onLog }) : undefined,
    readPrivateFields: (instance) => meter.readPrivateFields(instance),
    listWarnings: () => nodeInstances.listWarnings(),
  };
}

/** Returns a function that describes an exception, or throws the refusal if a global was missing. */
function createExplain(meter: Meter, { refusal }: PreparedProgram): Explain {
  return (thrown, line) => {
    const text = explainException(meter, thrown, line);
    if (refusal !== undefined && MISSING_GLOBAL_TEXT.test(text)) throw refusal;
    return text;
  };
}

/** Result of evaluating the program once. */
interface Evaluated {
  readonly exports: Exports;
  /** The top-level functions and classes, if all nodes share this evaluation. */
  readonly shared: readonly unknown[];
}

/**
 * Compiles the program once. Each call of the returned function evaluates it again, with a node's
 * clock and random numbers if it gets them.
 */
function compile(
  realm: Realm,
  prepared: PreparedProgram,
  { meter, onLog }: { readonly meter: Meter } & Pick<GuestOptions, "onLog">,
): (sources?: NodeSources, options?: { readonly isMuted: boolean }) => Evaluated {
  let isMuted = false;
  const log = (...values: unknown[]) => void (isMuted || onLog?.(...values));
  const compartment = realm.createCompartment();
  const globals = compartment.globalThis;
  for (const name of Object.getOwnPropertyNames(globals)) {
    if (!KNOWN_GLOBALS.has(name)) delete globals[name];
  }
  // SES's `Date` has no clock, but it reveals the machine's time zone.
  delete globals.Date;
  // For the editor, `islands/language/globals.ts` has the types of structuredClone and console.
  globals.structuredClone = (value: unknown) => copyData(value);
  // A bound function does not reveal its source code.
  globals.console = Object.fromEntries(LOG_METHODS.map((name) => [name, log.bind(undefined)]));
  realm.freezeDeep([globals, SHARED_DATE]);
  // Pass globals as parameters: a lookup through SES's scope object is a hundred times slower.
  const names = [...KNOWN_GLOBALS].filter((name) => name !== "undefined");
  const exportFields = [...prepared.exports].map(([name, local]) =>
    `[${JSON.stringify(name)}]:typeof ${local}==="undefined"?undefined:${local}`
  );
  const sharedNames = [...prepared.statelessNames ?? []];
  // The prefix shares a line with the beginning of the program, so that line numbers stay the same.
  const code =
    `(function(${METER},${REPORTER},${names.join()}){"use strict";return function(){${prepared.code}
;return{exports:{${exportFields.join()}},shared:[${sharedNames.join()}]}}})\n//# sourceURL=${realm.programUrl}`;
  const evaluator = evaluateText(compartment, code);
  const bind = (values: Readonly<Record<string, unknown>>) =>
    evaluator(meter, prepared.reporter, ...names.map((name) => values[name])) as () => Evaluated;
  const evaluate = bind(globals);
  return (sources, options) => {
    isMuted = options?.isMuted ?? false;
    try {
      return sources === undefined ? evaluate() : bind(createNodeGlobals(globals, sources))();
    } finally {
      isMuted = false;
    }
  };
}

type Evaluator = (...values: unknown[]) => unknown;

function evaluateText(compartment: Compartment, code: string): Evaluator {
  try {
    return compartment.evaluate(code, {
      // SES searches the text for calls of `eval`. `prepare` has rejected real
      // ones, so what SES would find is in a string or comment.
      __rejectSomeDirectEvalExpressions__: false,
    }) as Evaluator;
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    throw new GuestError(`The file cannot be loaded: ${message}`);
  }
}

const LOG_METHODS = ["log", "info", "warn", "error", "debug"];

/** Describes a thrown value. If it is about a missing global, throws the list of all of them. */
type Explain = (thrown: unknown, line: number | undefined) => string;

function runMetered(meter: Meter, evaluate: () => Evaluated, explain: Explain): Evaluated {
  let thrown: unknown;
  let hasThrown = false;
  let result: Evaluated | undefined;
  meter.start();
  try {
    result = evaluate();
  } catch (error) {
    thrown = error;
    hasThrown = true;
  } finally {
    meter.stop();
  }
  if (hasThrown) {
    const line = meter.findLine(thrown);
    throw new LoadError(
      `The file throws while it loads: ${explain(thrown, line)}`,
      line === undefined ? undefined : { line },
    );
  }
  return result as Evaluated;
}

function checkExports(
  found: Exports,
  expected: Readonly<Record<string, "function" | "class">>,
): void {
  for (const [name, kind] of Object.entries(expected)) {
    const requirement = `Your file must export a ${kind} named ${name}`;
    if (!Object.hasOwn(found, name)) {
      throw new GuestError(
        `${requirement}: begin its declaration with \`export ${kind} ${name}\`. ${
          describeExports(found)
        }`,
      );
    }
    if (typeof found[name] !== "function") {
      throw new GuestError(
        `${requirement}, and its ${name} is of type ${typeof found[name]}: ` +
          `write \`export ${kind} ${name}\`.`,
      );
    }
    // Arrow functions and methods have no prototype, and cannot be called with `new`.
    if (kind === "class" && !Object.hasOwn(found[name], "prototype")) {
      throw new GuestError(
        `${requirement}, and its ${name} is a function that \`new\` cannot call: ` +
          `write \`export class ${name}\`.`,
      );
    }
  }
}

/** Lists the actual exports in the error message: usually a misspelled name. */
function describeExports(found: Exports): string {
  const names = Object.keys(found);
  if (names.length === 0) return "It exports nothing.";
  if (names[0] === "default" && names.length === 1) {
    return "It has only a default export, which does not count.";
  }
  const shownNames = names.slice(0, EXPORTS_SHOWN_MAX).map((name) =>
    name.slice(0, NAME_LENGTH_MAX)
  );
  return `It exports ${shownNames.join(", ")}${
    names.length > shownNames.length ? " and more" : ""
  } instead.`;
}

/** Describes a thrown value. Reading it may run the program's code, so this is metered too. */
function explainException(meter: Meter, thrown: unknown, line: number | undefined): string {
  meter.start();
  let text: string;
  try {
    text = describeThrown(thrown);
    meter.recordEngineLimit(thrown);
  } catch {
    text = "something that cannot be shown";
  }
  meter.stop();
  const shown = text.toWellFormed().slice(0, MESSAGE_LENGTH_MAX);
  return line === undefined ? shown : `${shown.replace(/\.$/, "")} (line ${line})`;
}

function describeThrown(thrown: unknown): string {
  if (typeof thrown !== "object" || thrown === null) {
    const shown = typeof thrown === "string" ? JSON.stringify(thrown) : String(thrown);
    return `${shown}, which is no Error: only an Error knows its line`;
  }
  const { name, message } = thrown as { name?: unknown; message?: unknown };
  if (typeof name !== "string" || typeof message !== "string") return "an object that is no Error";
  const hint = FROZEN_OBJECT_HINTS.find(([words]) => words.test(message))?.[1];
  const shown = hideMeter(message.slice(0, MESSAGE_LENGTH_MAX));
  return `${name}: ${hint === undefined ? shown : `${shown.replace(/\.$/, "")}: ${hint}`}`;
}

/** Removes the meter from the code that an engine quotes, since the learner did not write it. */
function hideMeter(message: string): string {
  return message
    .replace(/ \((?:In|evaluating) '.*\$meter\$.*/s, "")
    .replace(/\$meter\$\.\w+ is not a function or its return value/, "the spread value")
    .replace(/\$meter\$\.\w+\(.*\)/s, "(intermediate value)");
}

const FROZEN_OBJECT_HINT = "it is frozen, so change a copy of it instead";
/** Messages of the engines when a program changes a frozen object, such as the context. */
const FROZEN_OBJECT_HINTS: readonly (readonly [RegExp, string])[] = [
  // V8
  [/^Cannot (?:assign to read only property|delete property)/, FROZEN_OBJECT_HINT],
  [/^Cannot add property .* not extensible$/, FROZEN_OBJECT_HINT],
  // SpiderMonkey
  [/^(?:\d+|".*") is read-only$|^property .* can't be deleted$/, FROZEN_OBJECT_HINT],
  [/^can't define .* (?:not extensible|non-writable length)$/, FROZEN_OBJECT_HINT],
  // JavaScriptCore, which has one message for frozen objects and for constants
  [/^Attempting to define property on object that is not extensible/, FROZEN_OBJECT_HINT],
  [/^(?:Unable to delete property|Array length is not writable)/, FROZEN_OBJECT_HINT],
  [/^Attempted to assign to readonly property/, `either it is a const, or ${FROZEN_OBJECT_HINT}`],
];
