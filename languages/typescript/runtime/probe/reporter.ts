/** The objects that a probed program calls. A method returns the value that it gets, unchanged. */
import type { Constant, Probe, Site } from "@/languages/probe.ts";
import { METER } from "../realm.ts";
import { isCollection, readOwn, ValueDescriber } from "./value_describer.ts";

/** Names in instrumented code. Programs cannot use a name that begins with the meter's. */
export const REPORTER = `${METER}reporter`;
export const FRAME = `${METER}frame`;

export interface Reporter {
  /** Reports the value of a site. With a function per site, an error's message reveals the site. */
  readonly values: readonly ((value: unknown) => unknown)[];
  /** Returns a frame for a call of a function or, without a site, for the value of a field. */
  open(site?: number): Frame;
  /** Notes what a site such as `Kind.Ask` stands for, at the end of the top level. */
  constant(site: number, root: unknown, path: readonly string[]): void;
}

export function createReporter(
  probe: Probe,
  { sites, constants }: {
    readonly sites: readonly Site[];
    readonly constants: Map<number, Constant>;
  },
): Reporter {
  // A field's statement comes two sites before its target.
  const privateFields = sites.filter(({ kind }, index) =>
    kind === "statement" && sites[index + 2]?.name?.startsWith("#")
  );
  const describer = new ValueDescriber(new Set(privateFields.map(({ className }) => className)));
  const values = sites.map(({ kind, name, role }, site) => {
    const isShown = !(kind === "name" && name === "this" && role === "object");
    return (value: unknown): unknown => {
      if (probe.wants === "nothing") return value;
      const described = describer.describe(
        value,
        isShown && probe.wants === "contents",
        isShown && probe.wantsParts?.(site),
      );
      const hasReader = described.object !== undefined && probe.wantsReader?.(site);
      probe.onValue(site, hasReader ? { ...described, read: () => value } : described);
      return value;
    };
  });
  const context = { probe, describer };
  return {
    values,
    open: (site) => new Frame(site, context),
    constant(site, root, path) {
      const value = path.reduce(readOwn, root);
      if (typeof value === "string" || typeof value === "number") {
        constants.set(site, { forms: [value] });
      }
    },
  };
}

interface FrameContext {
  readonly probe: Probe;
  readonly describer: ValueDescriber;
}

/** Reports what one call of a function does. */
class Frame {
  #isRunning = false;
  #held: Map<number, unknown> | undefined;

  constructor(private readonly site: number | undefined, private readonly context: FrameContext) {}

  /** The probe, unless it wants nothing. */
  get #probe(): Probe | undefined {
    return this.context.probe.wants === "nothing" ? undefined : this.context.probe;
  }

  /** Also called before other reports, since a generator may resume in a `catch` or `finally`. */
  enter(value?: unknown): unknown {
    if (this.#isRunning || this.site === undefined) return value;
    this.#isRunning = true;
    this.#probe?.onEnter(this.site);
    return value;
  }

  leave(value?: unknown): unknown {
    if (this.#isRunning) this.#probe?.onLeave();
    this.#isRunning = false;
    return value;
  }

  /** Runs a body that is an expression, and so cannot contain a `try`. */
  run(body: (frame: Frame) => unknown): unknown {
    try {
      return body(this);
    } finally {
      this.leave();
    }
  }

  statement(site: number): void {
    this.enter();
    this.#probe?.onStatement(site);
  }

  write(site: number, value: unknown): unknown {
    this.enter();
    this.#report("onWrite", site, value);
    return value;
  }

  /** Reports `x++` or `x--`, whose result is the old value. */
  writeNext(site: number, step: number, old: number | bigint): unknown {
    this.write(site, typeof old === "bigint" ? old + BigInt(step) : old + step);
    return old;
  }

  /** Keeps a value until the expression around it has ended. */
  hold(site: number, value: unknown): unknown {
    if (this.#probe !== undefined) (this.#held ??= new Map()).set(site, value);
    return value;
  }

  /** Reports an assignment such as `??=`, if it has evaluated its right side. */
  writeIfHeld(site: number, value: unknown): unknown {
    return this.#held?.delete(site) ? this.write(site, value) : value;
  }

  /** Returns a stand-in for the object of a field in a pattern, to see the value that it gets. */
  watch(site: number, assign: (...operands: unknown[]) => void, object: unknown): object {
    return new Proxy(
      {},
      {
        set: (_, key, value) => {
          assign(object, key, value);
          this.write(site, value);
          return true;
        },
      },
    );
  }

  deleted(site: number, path: readonly string[], result: unknown): unknown {
    const object = path.reduce(readOwn, this.#held?.get(site));
    if (Object(object) === object) this.#report("onChange", site, object);
    return result;
  }

  /** Reports the call of a method with a name such as `push`, if its object is a collection. */
  called(site: number, path: readonly string[], result: unknown): unknown {
    const object = path.reduce(readOwn, this.#held?.get(site));
    if (isCollection(object)) this.#report("onChange", site, object);
    return result;
  }

  #report(listener: "onWrite" | "onChange", site: number, value: unknown): void {
    const probe = this.#probe;
    probe?.[listener](
      site,
      this.context.describer.describe(value, probe.wants === "contents", probe.wantsParts?.(site)),
    );
  }
}
