import { countRequiredArguments, type Exports, type ProgramWarning } from "@/engine/world/guest.ts";
import { createOwnRandom, LibraryRandom } from "@/languages/library_random.ts";
import { NO_CLOCK_WARNING } from "@/languages/no_clock_warning.ts";
import type { NodeSources } from "./node_globals.ts";

export interface NodeInstancesOptions {
  /** Evaluates the file with its own meter, and checks its exports. */
  readonly check: (sources: NodeSources) => Exports;
  /** Evaluates the file during a call into the program, without output. */
  readonly evaluate: (sources: NodeSources) => Exports;
  /** Returns the line of the program that is running. */
  readonly findLine: () => number | undefined;
}

/**
 * Instantiates a program that uses `Math.random`, `Date` or `performance`. As in Python, they use
 * the context that the exported class's constructor gets. An instance evaluates the file at its
 * first call, so the top level has that context, too.
 */
export class NodeInstances {
  readonly random: LibraryRandom = new LibraryRandom();
  readonly #options: NodeInstancesOptions;
  readonly #evaluated = new WeakMap<object, Exports>();
  #argumentCounts: ReadonlyMap<string, number> | undefined;
  #warnings: readonly ProgramWarning[] | undefined;

  constructor(options: NodeInstancesOptions) {
    this.#options = options;
  }

  /** @param ownRandom serves a program without a context. */
  instantiate(ownRandom: () => number = createOwnRandom()): Exports {
    let context: Partial<NodeSources> = {};
    const sources: NodeSources = {
      random: () => this.random.draw(context.random ?? ownRandom),
      now: () => context.now?.() ?? this.#readMissingClock(),
    };
    const exports: Record<string, unknown> = Object.create(null);
    const find = (name: string) => {
      if (!this.#evaluated.has(exports)) {
        this.#evaluated.set(exports, this.#options.evaluate(sources));
      }
      return this.#evaluated.get(exports)![name] as () => unknown;
    };
    for (const [name, value] of this.#argumentCounts ??= this.#check()) {
      exports[name] = function (...values: unknown[]) {
        if (new.target === undefined) return Reflect.apply(find(name), undefined, values);
        context = readSources(values[0]);
        return Reflect.construct(find(name), values);
      };
      Object.defineProperty(exports[name], "length", { value });
    }
    return exports;
  }

  /** Returns the file's own exports behind a result of `instantiate`, once it has been called. */
  findEvaluated(exports: object): Exports | undefined {
    return this.#evaluated.get(exports);
  }

  listWarnings(): readonly ProgramWarning[] {
    return this.#warnings ?? [];
  }

  /** Evaluates the file once outside of any node. Returns how many arguments each export requires. */
  #check(): Map<string, number> {
    const exports = this.#options.check({ random: createOwnRandom(), now: () => 0 });
    const functions = Object.entries(exports).filter(([, value]) => typeof value === "function");
    return new Map(functions.map(([name, value]) => [name, countRequiredArguments(value)]));
  }

  #readMissingClock(): number {
    if (this.#warnings === undefined) {
      const line = this.#options.findLine();
      this.#warnings = line === undefined ? [] : [{ line, text: NO_CLOCK_WARNING }];
    }
    return 0;
  }
}

/** Returns the clock and the random numbers of a constructor's argument, if it is a context. */
function readSources(argument: unknown): Partial<NodeSources> {
  const { random, now } = Object(argument);
  return {
    random: typeof random === "function" ? random : undefined,
    now: typeof now === "function" ? now : undefined,
  };
}
