/** Runs `check` as a search and as random runs, which must agree. */
import assert from "node:assert/strict";
import { check, type Context } from "@/engine/mod.ts";

/** Sends "go" to itself once. */
export class Starter {
  count = 0;
  constructor(readonly context: Context) {}
  onStart(): void {
    this.context.send(this.context.id, "go");
  }
  onMessage(): void {
    this.count++;
  }
}

export const anything = { anything: () => true };
export const BOTH_MODES = [{}, { random: { runs: 1000 } }];

/** Calls `check` as JavaScript would, without types. */
// deno-lint-ignore no-explicit-any
export const checkUntyped = check as (options: any) => unknown;

export function assertBothThrow(options: object, message: RegExp): void {
  for (const mode of BOTH_MODES) {
    assert.throws(() => checkUntyped({ always: anything, ...options, ...mode }), { message });
  }
}

export function assertBothPass(options: object): void {
  for (const mode of BOTH_MODES) checkUntyped({ ...options, ...mode });
}
