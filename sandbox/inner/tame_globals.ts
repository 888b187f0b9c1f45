/**
 * Side effect, before lockdown: removes or replaces globals that SES allows, but that would make
 * programs non-deterministic.
 */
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
// Remove methods of ArrayBuffer that allocate memory without a call that could be charged.
for (const name of ["resize", "transfer", "transferToFixedLength"]) {
  delete (ArrayBuffer.prototype as unknown as Record<string, unknown>)[name];
}
replaceSorts();
if (!HAS_CALL_SITES) switchOffStacks();
