import type { Outline, Probe, ProbedValue, Site } from "../../probe.ts";
import type { Pointer } from "./c_api.ts";
import { DIALECT } from "./dialect.ts";
import { findException } from "./errors.ts";
import type { HostFunction, Interpreter } from "./interpreter.ts";
import { ProbedValues } from "./probed_values.ts";

/** The last expression that has got its value in a running function. */
interface Latest {
  readonly site: number;
  readonly value: ProbedValue;
}

type Hook = (probe: Probe, site: number, pointer: Pointer) => void;
type CreateReader = (pointer: Pointer) => ProbedValue["read"];

/**
 * The functions that a program calls after `inside/probe/instrumenting.py` has rewritten it. A
 * program that calls them itself can only garble its own recording.
 */
export class ProbeHooks {
  /** Set while the engine calls the program. */
  #watcher: Probe | undefined;
  readonly #python: Interpreter;
  readonly #module: Pointer;
  readonly #values: ProbedValues;
  readonly #createReader: CreateReader;
  /** The program's code objects, with their sites if they are functions. */
  readonly #functions = new Map<Pointer, number | undefined>();
  #sites: readonly Site[] = [];
  #latest: Latest | undefined;
  readonly #latestOfCallers: (Latest | undefined)[] = [];

  /** Compiles a program a second time. Call it before the top level runs. */
  constructor(python: Interpreter, source: string, createReader: CreateReader) {
    this.#python = python;
    this.#createReader = createReader;
    this.#module = python.run("import_module", python.strings.write("probing"));
    this.#values = new ProbedValues(python, this.#module);
    const hooks: Record<string, HostFunction> = {
      register: ([site, code]) => {
        if (this.#sites.length === 0) this.#functions.set(code, python.readSmallInt(site));
        return python.none;
      },
      enter: (values) => this.#enter(values[0]),
      leave: (values) => this.#leave(values[0]),
      statement: this.#wrap((probe, site) => probe.onStatement(site)),
      value: this.#wrap((_, site, pointer) => this.#report(site, this.#read(site, pointer))),
      chosen: this.#wrap((_, site) => this.#reportChosen(site)),
      write: this.#wrap((probe, site, pointer) => probe.onWrite(site, this.#read(site, pointer))),
      change: this.#wrap((probe, site, pointer) =>
        probe.onChange(
          site,
          this.#addParts(site, pointer, this.#values.read(pointer, probe.wants === "contents")),
        )
      ),
      target: this.#wrap(() => {}, "create_target"),
      receiver: this.#wrap(() => {}, "create_receiver"),
    };
    const functions = Object.entries(hooks).map(([name, f]) => python.newFunction(name, f));
    this.#run("compile_again", python.strings.write(source), ...functions);
  }

  /** Call it once the program has loaded. Its top level may have tampered with the outline. */
  readOutline(source: string): Outline {
    const json = this.#python.strings.read(this.#run("read_outline"));
    const { code, sites, constants, changingMethods } = JSON.parse(json);
    this.#sites = sites.map(dropNulls);
    const isInside = ({ parent = -1, start, end, line, endLine }: Site, index: number) =>
      isAscending(-1, parent, index - 1) && isAscending(0, start, end, source.length) &&
      isAscending(1, line, endLine, source.length);
    if (code.length !== source.length || !this.#sites.every(isInside)) {
      throw new Error("its outline does not match its code");
    }
    return {
      code,
      sites: this.#sites,
      dialect: { ...DIALECT, changingMethods },
      constants: new Map(constants),
    };
  }

  /** Runs a call of the engine. The program reports nothing at other times, as when it is copied. */
  watch<Result>(probe: Probe | undefined, call: () => Result): Result {
    const outer = this.#watcher;
    this.#watcher = probe;
    try {
      return call();
    } finally {
      this.#watcher = outer;
    }
  }

  /** The probe, if it is to get reports now. */
  get #probe(): Probe | undefined {
    const isPaused = this.#watcher?.wants === "nothing" || this.#values.isDescribing;
    return isPaused ? undefined : this.#watcher;
  }

  /** @param standIn the function of `probing.py` that replaces the value while the probe listens. */
  #wrap(hook: Hook, standIn?: string): HostFunction {
    const python = this.#python;
    return (values) => {
      const pointer = values[1] ?? python.none;
      if (this.#probe === undefined) return python.hold(pointer);
      const site = python.readSmallInt(values[0]) ?? -1;
      if (site < 0 || site >= this.#sites.length) return python.hold(pointer);
      try {
        hook(this.#probe, site, pointer);
        if (standIn === undefined) return python.hold(pointer);
        return this.#run(standIn, python.newInt(site), python.hold(pointer));
      } catch (error) {
        // It unwinds the interpreter, so it must not pass for an exception of the program.
        throw findException(error) === undefined ? error : new Error("its recording has failed");
      }
    };
  }

  #enter(code: Pointer): Pointer {
    if (this.#values.isDescribing && this.#functions.has(code)) {
      return this.#python.raise("TypeError", "Describing a value must not run the program");
    }
    const site = this.#findReported(code);
    if (site !== undefined) {
      this.#latestOfCallers.push(this.#latest);
      this.#probe!.onEnter(site);
    }
    return this.#python.none;
  }

  #leave(code: Pointer): Pointer {
    if (this.#findReported(code) !== undefined && this.#latestOfCallers.length > 0) {
      this.#latest = this.#latestOfCallers.pop();
      this.#probe!.onLeave();
    }
    return this.#python.none;
  }

  #findReported(code: Pointer): number | undefined {
    if (this.#probe === undefined) return undefined;
    const site = this.#functions.get(code);
    return site !== undefined && this.#sites[site]?.kind === "function" ? site : undefined;
  }

  #report(site: number, value: ProbedValue): void {
    const { kind, role } = this.#sites[site];
    this.#latest = { site, value };
    if (kind !== "function" && role !== "callee") this.#probe?.onValue(site, value);
  }

  /** Gives the last operand's value to each `and`, `or` and choice around it, up to `outermost`. */
  #reportChosen(outermost: number): void {
    while (this.#latest !== undefined) {
      const { parent = -1 } = this.#sites[this.#latest.site];
      if (parent < outermost) return;
      this.#report(parent, this.#latest.value);
    }
  }

  #read(site: number, pointer: Pointer): ProbedValue {
    const { kind, name, role, parent = site } = this.#sites[site];
    const isSelf = kind === "name" && name === "self";
    const isShown = !isSelf || (role !== "object" && role !== "parameter");
    const plain = this.#values.read(pointer, isShown && this.#probe!.wants === "contents");
    const hasReader = plain.object !== undefined && this.#probe!.wantsReader?.(site);
    const value = hasReader ? { ...plain, read: this.#createReader(pointer) } : plain;
    if (!isShown) return value;
    const { name: use = "" } = this.#sites[parent];
    const isKey = role === "key" || (use === "member" && site === parent + 1) ||
      (role === "argument" && DIALECT.lookupMethods.includes(use));
    return this.#addParts(site, pointer, isKey ? this.#values.addKey(pointer, value) : value);
  }

  #addParts(site: number, pointer: Pointer, value: ProbedValue): ProbedValue {
    const parts = value.object !== undefined && this.#probe!.wantsParts?.(site) &&
      this.#values.listParts(pointer);
    return parts ? { ...value, parts } : value;
  }

  #run(name: string, ...values: Pointer[]): Pointer {
    return this.#python.call(this.#module, this.#python.name(name), values);
  }
}

function dropNulls(site: Site): Site {
  return Object.fromEntries(Object.entries(site).filter(([, value]) => value !== null)) as Site;
}

function isAscending(...numbers: number[]): boolean {
  return numbers.every((each, index) => Number.isInteger(each) && !(each < numbers[index - 1]));
}
