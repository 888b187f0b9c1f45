/**
 * Side effect: runs both halves of SES's `lockdown()`. Import before any module that runs learner code, in the
 * grader child and in the browser worker.
 *
 * With frozen prototypes, V8 may compile a function with `[...items, item]` again and again. Code
 * that runs in every step uses `concat`.
 */
import { hideStacks } from "./stack_frames.ts";
import "./tame_globals.ts";
import "ses";

declare function repairIntrinsics(options: Readonly<Record<string, unknown>>): void;
declare function hardenIntrinsics(): void;
declare function harden<Value>(value: Value): Value;

// SES would tame these two, and fails on those of Deno. Programs get neither, so hide them from it.
const { URL, URLSearchParams } = globalThis;
Reflect.deleteProperty(globalThis, "URL");
Reflect.deleteProperty(globalThis, "URLSearchParams");
repairIntrinsics({
  errorTaming: "safe",
  errorTrapping: "none",
  unhandledRejectionTrapping: "none",
  consoleTaming: "unsafe",
  // With "severe", objects can have fields with inherited names, such as `toString`.
  overrideTaming: "severe",
  localeTaming: "safe",
  domainTaming: "unsafe",
  reporting: "none",
});
// Remove methods of ArrayBuffer that allocate memory without a call that could be charged. SES would
// add its own `transfer` if this happened earlier.
for (const name of Object.getOwnPropertyNames(ArrayBuffer.prototype)) {
  if (/^(?:resize|transfer|sliceTo)/.test(name)) {
    Reflect.deleteProperty(ArrayBuffer.prototype, name);
  }
}
// SES would turn these two methods into accessors, so that single objects can override them. V8
// would then give up its fast paths for spreading and destructuring in the whole process.
Object.defineProperty(Array.prototype, Symbol.iterator, { configurable: false });
Object.freeze(Object.getPrototypeOf(Object.getPrototypeOf([].values())));
hardenIntrinsics();
Object.assign(globalThis, { URL, URLSearchParams });
hideStacks();

/** SES's deep freeze, for objects that are passed into a compartment. */
export const freezeDeep: <Value>(value: Value) => Value = harden;
