import type { Suite } from "../suite.ts";
import { countRequiredArguments, type Guest } from "../world/guest.ts";

/** A call of a function that the program exports, or of a method of an exported class. */
export interface InterceptedCall {
  readonly name: string;
  readonly values: readonly unknown[];
  /** For a method: the number of its object, in the order of creation, from 0. */
  readonly object?: number;
  /** Makes the call, and returns its result. */
  proceed(): unknown;
}

type ProgramFunction = (...values: unknown[]) => unknown;
type ProgramClass = new (...values: unknown[]) => object;

/** Returns a guest whose calls go through `intercept`, except those that the program makes itself. */
export function interceptCalls(
  guest: Guest,
  exports: Suite["exports"],
  intercept: (call: InterceptedCall) => unknown,
): Guest {
  let objectCount = 0;

  function wrapMember(owner: object, key: string | symbol, object?: number): unknown {
    const member: ProgramFunction | undefined = Reflect.get(owner, key);
    if (typeof member !== "function") return member;
    return (...values: unknown[]) => {
      const proceed = () => Reflect.apply(member, owner, values);
      return intercept({ name: String(key), values, object, proceed });
    };
  }

  function wrapClass(type: ProgramClass): ProgramClass {
    const target = Object.defineProperty(class {}, "length", {
      value: countRequiredArguments(type),
    });
    return new Proxy(target as ProgramClass, {
      construct(_, values) {
        const instance = Reflect.construct(type, values);
        const object = objectCount++;
        // The target is not the instance, since a proxy may not replace methods of a frozen one.
        return new Proxy({}, { get: (_, key) => wrapMember(instance, key, object) });
      },
    });
  }

  return {
    ...guest,
    instantiate(random) {
      const program = guest.instantiate(random);
      const wrapped = Object.entries(program).map(([name, value]) => {
        if (exports[name] === "class") return [name, wrapClass(value as ProgramClass)];
        return [name, exports[name] === "function" ? wrapMember(program, name) : value];
      });
      return Object.fromEntries(wrapped);
    },
  };
}
