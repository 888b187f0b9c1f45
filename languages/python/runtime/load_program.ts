import { nameInvisibleCharacters, PYTHON_INVISIBLES } from "@/languages/invisible_characters.ts";
import { createSyntaxError, LoadError } from "@/languages/load_error.ts";
import type { Program } from "../../language.ts";
import type { Pointer } from "./c_api.ts";
import { findException, FUEL_PER_CALL } from "./errors.ts";
import type { FuelMeter } from "./fuel_meter.ts";
import type { Interpreter } from "./interpreter.ts";
import { REFUSAL } from "./refusal.ts";

/** Compiling takes more than running, and the size of a file bounds it. */
const COMPILE_FUEL = 5 * FUEL_PER_CALL;

/** A function or method that the engine calls, or that a program calls on its context. */
export interface Signature {
  /** Its name in Python. */
  readonly name: string;
  /** Its name in the engine. */
  readonly key: string;
  /** For each parameter: see `Use`. */
  readonly parameters: readonly Use[];
  readonly result: Use;
  /** True if the program has written it with `async def`. */
  readonly isAsync?: boolean;
  /** The line at which the program defines it. */
  readonly line?: number;
}

/**
 * How the API declares a value. "open": any data, which only the program reads. "plain": the checks
 * read it. "none": a result that nobody reads. An optional value that is None becomes undefined.
 */
export interface Use {
  readonly kind: "open" | "plain" | "none";
  readonly isOptional: boolean;
  /** The value's name in an error: `message` for a parameter, `state()` for a result. */
  readonly name: string;
}

/** A loaded program, as `describe_program` in `inside/host.py` describes it. */
export interface LoadedProgram {
  /** The methods of the API's `Context`. Python calls them by their place in this list. */
  readonly context: readonly Signature[];
  /** The context's other attributes, such as `peers`. */
  readonly attributes: readonly string[];
  /** By name of an export: the function, or the methods of the class. */
  readonly exports: Readonly<Record<string, readonly Signature[]>>;
  /** By name of a class: the number of arguments that it requires, at least 1, and its line. */
  readonly constructors: Readonly<Record<string, { argumentCount: number; line: number | null }>>;
  /** True if it has variables outside of its objects. */
  readonly hasState: boolean;
  readonly literals: readonly number[];
}

/**
 * Compiles a program. `connect` in `inside/host.py` must have been called.
 *
 * @throws GuestError with a message for the learner, LimitExceededError
 */
export function compileProgram(
  python: Interpreter,
  meter: FuelMeter,
  { source, api = "" }: Program,
): void {
  const { strings } = python;
  meter.guard(() => python.run("load_api", strings.write(api)), COMPILE_FUEL);
  nameInvisibleCharacters(source, PYTHON_INVISIBLES, () => {
    try {
      meter.guard(() => python.run("compile_program", strings.write(source)), COMPILE_FUEL);
    } catch (error) {
      throw toLoadError(error);
    }
  });
}

/**
 * Runs the top level of the compiled program.
 *
 * @throws GuestError with a message for the learner, LimitExceededError
 */
export function loadProgram(
  python: Interpreter,
  meter: FuelMeter,
  { exports }: Program,
): LoadedProgram {
  try {
    meter.guard(() => freezeClasses(python, python.run("load_imports")), COMPILE_FUEL);
    meter.guard(() => python.run("run_program"));
  } catch (error) {
    throw toLoadError(error);
  }
  try {
    return meter.guard(() => {
      const loaded = python.ask<LoadedProgram>(
        "describe_program",
        python.strings.write(JSON.stringify(exports)),
      );
      freezeClasses(python, python.run("list_frozen_classes"));
      return loaded;
    }, COMPILE_FUEL);
  } catch (error) {
    const exception = findException(error);
    throw exception === undefined ? error : new LoadError(exception.message, exception.position);
  }
}

function freezeClasses(python: Interpreter, list: Pointer): void {
  for (let index = 0; index < python.c.PyList_Size(list); index++) {
    python.freezeClass(python.c.PyList_GetItem(list, index));
  }
}

function toLoadError(error: unknown): unknown {
  const exception = findException(error);
  if (exception === undefined) return error;
  const { name, message, position } = exception;
  if (position?.column !== undefined) {
    return createSyntaxError(
      { line: position.line, column: position.column },
      `${name}: ${message}`,
    );
  }
  const reason = `The file raises an exception while it loads: ${describeException(error)}`;
  return new LoadError(reason, position);
}

/** Describes an error as Python would, with its line: `KeyError: 'n1' (line 14)`. */
export function describeException(error: unknown): string {
  const { name, message, position } = findException(error) ??
    { name: (error as Error).name, message: (error as Error).message, position: undefined };
  const isRefusal = message.startsWith(REFUSAL);
  const text = (isRefusal ? message : message === "" ? name : `${name}: ${message}`).toWellFormed();
  return position === undefined ? text : `${text.replace(/\.$/, "")} (line ${position.line})`;
}
