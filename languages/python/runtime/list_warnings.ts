import { type ProgramWarning, WARNING_LENGTH_MAX, WARNINGS_MAX } from "@/engine/world/guest.ts";
import type { Program } from "../../language.ts";
import { NO_CLOCK_WARNING } from "../../no_clock_warning.ts";
import { FUEL_PER_CALL } from "./errors.ts";
import { FuelMeter } from "./fuel_meter.ts";
import type { Image } from "./image/image_format.ts";
import { Interpreter, isPlace } from "./interpreter.ts";

const ANALYSIS_FUEL = 5 * FUEL_PER_CALL;

/**
 * Texts for the kinds of warnings that runs can show. The program has seen hidden runs by then, so it must
 * not choose the words.
 */
const NOTICED_TEXTS: ReadonlyMap<unknown, string> = new Map([
  [
    "strings",
    "`is` compares two strings by identity. In a real process, a string from a message or a disk " +
    "is a new object. Use `==` or `!=` instead.",
  ],
  [
    "numbers",
    "`is` compares two numbers by identity, which works only for small integers. " +
    "Use `==` or `!=` instead.",
  ],
  [
    "copies",
    "`is` told two equal values apart here, because they are separate objects. To compare their " +
    "contents, use `==` or `!=`.",
  ],
  [
    "hash",
    "`hash()` of a string is the same on all nodes here, but differs between real processes. If " +
    "nodes must agree on it, use `hashlib.sha256(text.encode())`.",
  ],
  ["clock", NO_CLOCK_WARNING],
  [
    "drawn",
    "This line runs once for all nodes, so they all get the same random value. If they must " +
    "differ, draw it in `__init__`.",
  ],
  [
    "finalizer",
    "The simulator never calls this class's `__del__`: a node that crashes cleans nothing up.",
  ],
]);

/** Kinds that show only after a failure. A right program may tell copies apart, or have a demo. */
const OFTEN_INTENDED: ReadonlySet<unknown> = new Set(["copies", "drawn"]);

/** Returns what the runtime has noticed in a program's runs so far. */
export function listNoticed(
  python: Interpreter,
  meter: FuelMeter,
  hasFailed: boolean,
): ProgramWarning[] {
  return askForPairs(() => meter.guard(() => python.ask("list_noticed")))
    .filter(([, kind]) => NOTICED_TEXTS.has(kind) && (hasFailed || !OFTEN_INTENDED.has(kind)))
    .map(([line, kind]) => ({ line, text: NOTICED_TEXTS.get(kind)! }));
}

/** Returns the slips that `inside/slips.py` finds. It starts an interpreter, but not the program. */
export function listSlips(image: Image, { source, api = "", exports }: Program): ProgramWarning[] {
  const texts = [source, api, JSON.stringify(exports)];
  return analyze(
    image,
    (python) => python.ask("list_slips", ...texts.map((text) => python.strings.write(text))),
  );
}

/** Returns whether the description of an exception says that the sandbox has refused something. */
export function isAboutRefusal(description: string): boolean {
  return /\(\) is not available: |ModuleNotFoundError: /.test(description);
}

/** Returns what `inside/refused_uses.py` finds. It starts an interpreter, but not the program. */
export function listRefusedUses(image: Image, { source, api = "" }: Program): ProgramWarning[] {
  return analyze(image, (python) => {
    python.run("load_api", python.strings.write(api));
    return python.ask("list_refused_uses", python.strings.write(source));
  });
}

function analyze(image: Image, ask: (python: Interpreter) => unknown): ProgramWarning[] {
  const python = new Interpreter(image);
  return askForPairs(() => new FuelMeter(python, 0).guard(() => ask(python), ANALYSIS_FUEL))
    .map(([line, text]) => ({
      line,
      text: String(text).slice(0, WARNING_LENGTH_MAX).toWellFormed(),
    }));
}

/** Returns the first warnings, with one for each line. */
export function selectWarnings(warnings: readonly ProgramWarning[]): ProgramWarning[] {
  return [...new Map(warnings.map((each) => [each.line, each])).values()]
    .sort((one, other) => one.line - other.line)
    .slice(0, WARNINGS_MAX);
}

function askForPairs(ask: () => unknown): (readonly [line: number, value: unknown])[] {
  try {
    return (ask() as [number, unknown][]).filter(([line]) => isPlace(line));
  } catch {
    // The program has ended or damaged its interpreter, or is too large. Its verdict still counts.
    return [];
  }
}
