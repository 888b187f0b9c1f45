/**
 * Side effect, before lockdown: removes or replaces globals that SES allows, but that would make
 * programs non-deterministic.
 */
import { METER } from "@/languages/typescript/runtime/realm.ts";
import { replaceSorts } from "./replace_sorts.ts";
import { HAS_CALL_SITES, switchOffStacks } from "./stack_frames.ts";

// Remove `process`: SES would read its options from `process.env`, which needs a permission in
// Deno.
Object.defineProperty(globalThis, "process", {
  value: undefined,
  configurable: true,
  writable: true,
});
// Remove `Array.fromAsync`. It returns promises, which would let code run after the meter was
// switched off.
delete (Array as { fromAsync?: unknown }).fromAsync;
// Unless SES finds this name, it emulates immutable buffers, with methods that `lockdown.ts` could
// not remove.
Object.assign(ArrayBuffer.prototype, { sliceToImmutable: undefined });
// Remove `Iterator.zip`. Each of its steps can advance any number of iterators, free of charge.
// Safari 17 has no `Iterator`.
for (const name of ["zip", "zipKeyed"]) Reflect.deleteProperty(globalThis.Iterator ?? {}, name);
replaceSorts();
if (!HAS_CALL_SITES) switchOffStacks();

const { toString } = Function.prototype;

/** Returns the code of a function, including what the meter has inserted. */
export function readCode(value: object): string {
  return Reflect.apply(toString, value, []);
}

// A slip such as `this.lastIndex + 1` turns a method into text. That text must not show inserted code,
// which also differs between a run and its replay in the debugger.
Object.assign(Function.prototype, {
  toString(this: () => unknown): string {
    const code = readCode(this);
    return code.includes(METER) ? `function ${this.name}() { ... }` : code;
  },
});
