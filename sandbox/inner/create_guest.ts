/** Runs TypeScript in the engine's own heap, which importing this module locks down. */
import { freezeDeep } from "./lockdown.ts";
import type { Guest } from "@/engine/world/guest.ts";
import type { OpenRuntime, Program } from "@/languages/language.ts";
import { type GuestOptions, loadProgram } from "@/languages/typescript/runtime/load_program.ts";
import type { Realm } from "@/languages/typescript/runtime/realm.ts";
import { HAS_CALL_SITES, lineOf, PROGRAM_URL } from "./stack_frames.ts";
import { readCode } from "./tame_globals.ts";

declare const Compartment: new (
  options: Readonly<Record<string, unknown>>,
) => ReturnType<Realm["createCompartment"]>;

const REALM: Realm = {
  programUrl: PROGRAM_URL,
  hasCallSites: HAS_CALL_SITES,
  lineOf,
  readCode,
  freezeDeep,
  createCompartment: () => new Compartment({ __options__: true, globals: {} }),
};

/**
 * Loads a learner's TypeScript program into the inner sandbox.
 *
 * @throws GuestError with a message for the learner, if it cannot be loaded or lacks an export.
 */
export function createGuest(
  source: string,
  exports: Program["exports"],
  options?: GuestOptions,
): Guest {
  return loadProgram(REALM, { source, exports }, options);
}

export const openTypeScript: OpenRuntime = () => ({ source, exports, fuelTotal }, listeners) =>
  createGuest(source, exports, { ...listeners, fuelTotal });
