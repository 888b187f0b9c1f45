import type { Data } from "@/engine/types.ts";
import { isDataLimit } from "@/engine/world/data_limit.ts";
import { LimitExceededError } from "@/engine/world/guest.ts";
import { LibraryRandom } from "../../library_random.ts";
import { translateText } from "../translate.ts";
import type { Pointer } from "./c_api.ts";
import { type DataReader, toObject } from "./data_reader.ts";
import type { DataWriter } from "./data_writer.ts";
import { findException, isStackOverflow, NotDataError, StopError } from "./errors.ts";
import type { Interpreter } from "./interpreter.ts";
import type { LoadedProgram, Signature, Use } from "./load_program.ts";

const PLAIN: Use = { kind: "plain", isOptional: false, name: "the argument" };
/** The context's methods that give data of any type to the checks, and not to a node. */
const CHECKED_CALLS: ReadonlySet<string> = new Set(["apply", "note", "reply"]);

/** The places at which `inside/simulator.py` asks for a random number and the time. -1 is an error. */
const RANDOM_PLACE = -2;
const CLOCK_PLACE = -3;

/** Gets the engine's answer to a request of the program. A `Twin` records and repeats answers. */
export type Ask = (request: Data, answer: () => Data) => Data;

/** The object on whose behalf Python runs. */
export interface Caller {
  /** The context and the functions that its constructor got. */
  readonly engineValues: readonly object[];
  /** `random` serves the modules `random` and `uuid` if it has no context. */
  readonly globals: { readonly random: () => number; readonly ask: Ask };
}

/** Returns whether a constructor's argument is a function or a context, and so no data. */
export function isEngineValue(value: unknown): value is object {
  return typeof value === "function" ||
    (typeof value === "object" && value !== null &&
      Object.values(value).some((part) => typeof part === "function"));
}

/**
 * Lets Python call its context, and functions such as `random`. Python knows them only by their
 * place among the values that the running object's constructor got, so it reaches no other node's.
 */
export class EngineCalls {
  readonly random: LibraryRandom = new LibraryRandom();
  readonly #python: Interpreter;
  readonly #loaded: LoadedProgram;
  readonly #reader: DataReader;
  readonly #writer: DataWriter;
  readonly #api: string;

  constructor(
    python: Interpreter,
    { loaded, api }: { readonly loaded: LoadedProgram; readonly api: string },
    reader: DataReader,
    writer: DataWriter,
  ) {
    this.#python = python;
    this.#loaded = loaded;
    this.#reader = reader;
    this.#writer = writer;
    this.#api = api;
  }

  /** Returns a new reference to the object that stands for an engine's value in Python. */
  write(value: object, place: number): Pointer {
    const python = this.#python;
    const index = python.newInt(place);
    if (typeof value === "function") return python.run("EngineFunction", index);
    const attributes = this.#loaded.attributes.map((key) => readOwn(value, key) as Data);
    return python.run("create_context", index, this.#writer.write(attributes));
  }

  /** Carries out `call_engine(place, method, *arguments)`. */
  call({ engineValues, globals }: Caller, pointers: readonly Pointer[]): Pointer {
    const python = this.#python;
    const place = python.readSmallInt(pointers[0]) ?? -1;
    if (place === RANDOM_PLACE) {
      const random = this.#findMethod(engineValues[0], "random") ?? globals.random;
      return this.#writer.write(globals.ask(place, () => this.random.draw(random)));
    }
    if (place === CLOCK_PLACE) {
      const now = this.#findMethod(engineValues[0], "now");
      return this.#writer.write(globals.ask(place, () => now?.() ?? null));
    }
    const target = engineValues[place];
    const signature = this.#loaded.context[python.readSmallInt(pointers[1]) ?? -1];
    const f = typeof target === "object" ? readOwn(target, signature?.key) : target;
    if (typeof f !== "function") return python.raise("TypeError", "This is not your context");
    const values: unknown[] = [];
    try {
      for (let index = 2; index < pointers.length; index++) {
        values.push(this.#readArgument(pointers[index], signature, index - 2));
      }
    } catch (error) {
      // Any other error has interrupted Python.
      if (error instanceof NotDataError || findException(error)) return this.#raise(error as Error);
      throw error;
    }
    let result: Data;
    try {
      result = globals.ask([place, signature?.key, values] as Data, () => f(...values));
    } catch (error) {
      // A context may call back into the program.
      if (error instanceof LimitExceededError || isStackOverflow(error)) throw error;
      return this.#raise(error as Error, (message) => translateText(message, this.#api));
    }
    return this.#writer.write(result);
  }

  /** Returns a method of the context, if the API lists it. */
  #findMethod(context: object | undefined, key: string): (() => number) | undefined {
    const isListed = this.#loaded.context.some((each) => each.key === key);
    const method = isListed && context !== undefined ? readOwn(context, key) : undefined;
    return typeof method === "function" ? method as () => number : undefined;
  }

  #readArgument(pointer: Pointer, signature: Signature | undefined, index: number): unknown {
    const { kind, isOptional, name } = signature?.parameters[index] ?? PLAIN;
    if (isOptional && pointer === this.#python.none) return undefined;
    if (kind === "plain") return toObject(this.#reader.read(pointer, kind, name));
    const reading = CHECKED_CALLS.has(signature!.name) ? "compared" : "exact";
    return this.#reader.read(pointer, reading, name);
  }

  /** @param translate for the message of a context, which is written for TypeScript. */
  #raise(error: Error, translate = (message: string) => message): Pointer {
    if (findException(error) !== undefined) return this.#python.raiseAgain();
    if (isDataLimit(error)) throw new StopError("output", translate(error.message));
    const type = error instanceof RangeError ? "ValueError" : "TypeError";
    return this.#python.raise(type, translate(error.message));
  }
}

/** The key comes from Python, so it must not reach a prototype. */
function readOwn(object: object, key: string): unknown {
  return Object.hasOwn(object, key) ? (object as Record<string, unknown>)[key] : undefined;
}
