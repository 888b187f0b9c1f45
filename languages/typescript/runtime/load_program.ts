import { copyData } from "@/engine/world/copy_data.ts";
import { type Exports, type Guest, GuestError } from "@/engine/world/guest.ts";
import type { Program, ProgramListeners } from "@/languages/language.ts";
import { LoadError } from "@/languages/load_error.ts";
import { SHARED_DATE } from "./create_date.ts";
import { createExplain, type Explain } from "./explain_exception.ts";
import { OUTERMOST_MARK } from "./instrument.ts";
import { KNOWN_GLOBALS } from "./known_globals.ts";
import { Meter } from "./meter.ts";
import { createNodeGlobals, type NodeSources } from "./node_globals.ts";
import { NodeInstances } from "./node_instances.ts";
import { prepare, type PreparedProgram } from "./prepare.ts";
import { REPORTER } from "./probe/reporter.ts";
import { type Compartment, METER, type Realm } from "./realm.ts";

/** Maximum number of unexpected exports named in an error message. */
const EXPORTS_SHOWN_MAX = 5;
/** Maximum number of characters of an export's name in an error message. */
const NAME_LENGTH_MAX = 40;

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

/**
 * Loads a learner's program into a compartment of its own, with a fuel meter.
 *
 * @throws GuestError with a message for the learner, if it cannot be loaded or lacks an export.
 */
export function loadProgram(
  realm: Realm,
  { source, exports }: Pick<Program, "source" | "exports">,
  options: GuestOptions = {},
): Guest {
  const { onLine, onLog, probe, tracksLines = !realm.hasCallSites } = options;
  const prepared = prepare(source, { tellsLines: onLine !== undefined, tracksLines, probe });
  const meter = new Meter(
    { lineOf: realm.lineOf, restoreMessage: prepared.restoreMessage },
    onLine,
    options.fuelTotal,
  );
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
    stateAccess: prepared.stateAccess,
    instantiate(random) {
      if (prepared.usesNodeGlobals) return nodeInstances.instantiate(random);
      if (!prepared.isStateless || options.isAlwaysFresh) {
        return evaluateAndCheck().exports;
      }
      return sharedExports ??= freezeEvaluated(realm, evaluateAndCheck());
    },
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
    readPrivateFields: (instance) => meter.listPrivateFields(instance).map(([, value]) => value),
    listPrivateFields: (instance) => meter.listPrivateFields(instance),
    readVariables: (owner) => readVariables(nodeInstances.findEvaluated(owner) ?? owner),
    readFunction(value) {
      const code = realm.readCode(value);
      return { code, isOutermost: code.includes(OUTERMOST_MARK) };
    },
    listWarnings: () => nodeInstances.listWarnings(),
  };
}

/** Result of evaluating the program once. */
interface Evaluated {
  readonly exports: Exports;
  /** Returns the current values of all top-level names. */
  readonly read: () => readonly unknown[];
}

/** The evaluations that have state, by their exports and by their exported classes' prototypes. */
const evaluations = new WeakMap<object, Evaluated>();

function registerEvaluated(evaluated: Evaluated): Evaluated {
  evaluations.set(evaluated.exports, evaluated);
  for (const value of Object.values(evaluated.exports)) {
    const prototype: unknown = typeof value === "function" && value.prototype;
    if (prototype instanceof Object) evaluations.set(prototype, evaluated);
  }
  return evaluated;
}

/** See `Guest.readVariables`. */
function readVariables(owner: object): readonly unknown[] {
  return (evaluations.get(owner) ?? evaluations.get(Object.getPrototypeOf(owner)))?.read() ?? [];
}

function freezeEvaluated({ freezeDeep }: Realm, { exports, read }: Evaluated): Exports {
  freezeDeep(read());
  return freezeDeep(exports);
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
  // The prefix shares a line with the beginning of the program, so that line numbers stay the same.
  const code =
    `(function(${METER},${REPORTER},${names.join()}){"use strict";return function(){${prepared.code}
;return{exports:{${exportFields.join()}},read:()=>[${prepared.topLevelNames.join()}]}}})\n//# sourceURL=${realm.programUrl}`;
  const evaluator = evaluateText(compartment, code);
  const bind = (values: Readonly<Record<string, unknown>>) =>
    evaluator(meter, prepared.reporter, ...names.map((name) => values[name])) as () => Evaluated;
  const evaluate = bind(globals);
  return (sources, options) => {
    isMuted = options?.isMuted ?? false;
    try {
      const evaluated = sources === undefined
        ? evaluate()
        : bind(createNodeGlobals(globals, sources))();
      return prepared.isStateless ? evaluated : registerEvaluated(evaluated);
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
