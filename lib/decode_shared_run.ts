/** Reads a link to a counterexample. Pages that only create links do not load this validation. */
import * as v from "valibot";
import { EVENTS_MAX } from "@/engine/counterexamples/events_shown.ts";
import type { Counterexample, TraceEvent } from "@/engine/types.ts";
import { isLanguageName, type LanguageName } from "@/languages/languages.ts";
import { FINITE_NUMBER, list } from "./shapes.ts";
import { type SharedRun, unpackSharedRun } from "./share_link.ts";
import { TraceShapes } from "./trace_shapes.ts";

/** Maximum length of a list: that of the longest branch. A link can contain anything. */
const LIST_LENGTH_MAX = 2 * EVENTS_MAX;

const COUNTEREXAMPLE = new TraceShapes({
  string: v.string(),
  integer: FINITE_NUMBER,
  number: FINITE_NUMBER,
  data: v.optional(v.unknown()),
  listLengthMax: () => LIST_LENGTH_MAX,
}).get<Counterexample>("counterexample");

const SHARED_RUN = v.looseObject({
  promise: v.string(),
  message: v.string(),
  counterexample: v.pipe(COUNTEREXAMPLE, v.check(canShow)),
  language: v.optional(v.custom<LanguageName>(isLanguageName)),
});

/** Decodes a fragment. Returns undefined if it is not a complete link. */
export async function decodeSharedRun(fragment: string): Promise<SharedRun | undefined> {
  const shared = await unpackSharedRun(fragment);
  return v.is(SHARED_RUN, shared) ? shared as SharedRun : undefined;
}

/** Checks what a story relies on beyond the shape. It finds steps by their numbers. */
function canShow({ trace: { events }, stall }: Counterexample): boolean {
  const repeatedTimers = stall?.repeats.filter(({ kind }) => kind === "fire") ?? [];
  return events.length > 0 && events.every(({ step }, index) => step === index + 1) &&
    events.every(hasValidLinks) &&
    repeatedTimers.every(({ payload }) => typeof payload === "string");
}

const NODES = list(v.string(), LIST_LENGTH_MAX);
const LINKS = v.object({ from: NODES, to: NODES });

function hasValidLinks({ kind, payload }: TraceEvent): boolean {
  return !["cut", "heal"].includes(kind) || v.is(LINKS, payload);
}
