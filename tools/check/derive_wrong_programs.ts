/** Wrong programs that follow from any solution. They test a suite before an author writes a mutant. */
import type { Context, Data } from "@/engine/types.ts";
import { copyData } from "@/engine/world/copy_data.ts";
import type { Exports, Guest } from "@/engine/world/guest.ts";

/** Completes "A program that …". */
export const DOES_NOTHING = "does nothing";

const SLOWDOWN = 100;

type Class = new (...args: unknown[]) => object;

/** Changes one node. It calls `onEffect` whenever the node then acts unlike the solution. */
interface Mistake {
  readonly changeContext?: (context: Context, onEffect: () => void) => Partial<Context>;
  readonly changeNode?: (node: Record<string, unknown>, onEffect: () => void) => void;
}

const MISTAKES: Readonly<Record<string, Mistake>> = {
  "stops after its first command": {
    changeNode(node, onEffect) {
      const { onCommand } = node;
      let count = 0;
      if (typeof onCommand !== "function") return;
      const value = (command: Data): void =>
        count++ === 0 ? onCommand.call(node, command) : onEffect();
      Reflect.defineProperty(node, "onCommand", { value });
    },
  },
  "has slow timers": {
    changeContext: (context, onEffect) => ({
      setTimer(name, delayMs) {
        onEffect();
        context.setTimer(name, SLOWDOWN * delayMs);
      },
    }),
  },
  "saves nothing": {
    changeContext(_, onEffect) {
      // Until the next crash, the node still reads what it has written.
      const memory = new Map<string, Data>();
      const save = (key: string, value: Data): void => {
        onEffect();
        memory.set(key, copyData(value));
      };
      return { save, write: save, load: (key) => copyData(memory.get(key)) };
    },
  },
  "answers twice": {
    changeContext: (context, onEffect) => ({
      reply(id, answer) {
        onEffect();
        context.reply(id, answer);
        context.reply(id, answer);
      },
    }),
  },
  "answers with nonsense": {
    changeContext: (context, onEffect) => ({
      reply(id) {
        onEffect();
        context.reply(id, "nonsense");
      },
    }),
  },
};

/** A solution with one mistake. */
export interface DerivedProgram {
  readonly does: string;
  readonly guest: Guest;
  /** False as long as it has acted like the solution, such as one that never sets a timer. */
  hasDiffered(): boolean;
}

export function deriveWrongPrograms(solution: Guest): DerivedProgram[] {
  const idle = changeExports(solution, createIdleExport);
  const others = Object.entries(MISTAKES).map(([does, mistake]) => {
    let hasDiffered = false;
    const onEffect = (): void => void (hasDiffered = true);
    const guest = changeExports(solution, (value) => addMistake(value, mistake, onEffect));
    return { does, guest, hasDiffered: () => hasDiffered };
  });
  return [{ does: DOES_NOTHING, guest: idle, hasDiffered: () => true }, ...others];
}

function changeExports(guest: Guest, change: (value: Class) => unknown): Guest {
  const instantiate: Guest["instantiate"] = (random): Exports =>
    Object.fromEntries(
      Object.entries(guest.instantiate(random))
        .map((
          [name, value],
        ) => [name, typeof value === "function" ? change(value as Class) : value]),
    );
  // These would load the solution again, without the mistake.
  return { ...guest, instantiate, withLineListener: undefined, withLogListener: undefined };
}

/** Returns a function that returns nothing, or a class whose objects have any such method. */
function createIdleExport(original: Class): Class {
  const methods = new Proxy(
    {},
    { get: (_, name) => typeof name === "string" ? ignore : undefined },
  );
  return new Proxy(original, { apply: ignore, construct: () => Object.create(methods) });
}

function ignore(): void {}

function addMistake(original: Class, mistake: Mistake, onEffect: () => void): Class {
  const change = (argument: unknown): unknown => {
    if (!isContext(argument) || mistake.changeContext === undefined) return argument;
    const changes = mistake.changeContext(argument, onEffect);
    // The target is empty, since a proxy must not change what a frozen context returns.
    return new Proxy(
      {},
      {
        get(_, name) {
          const value = Reflect.get(name in changes ? changes : argument, name);
          return typeof value === "function" ? value.bind(argument) : value;
        },
      },
    );
  };
  return new Proxy(original, {
    construct(_, args) {
      const node = new original(...args.map(change));
      mistake.changeNode?.(node as Record<string, unknown>, onEffect);
      return node;
    },
  });
}

function isContext(value: unknown): value is Context {
  return typeof value === "object" && value !== null && "send" in value;
}
