/** Tells what the test does to nodes and to the network. */
import { formatDuration } from "@/engine/counterexamples/kept_steps.ts";
import { joinNames } from "@/engine/counterexamples/name_node.ts";
import type { NodeId, TraceEffect, TraceEvent } from "@/engine/types.ts";
import { nameCallMessage } from "../calls/tell_calls.ts";
import { abridge, formatSentence, joinItems, type Sentence, words } from "../sentence.ts";
import { TraceValue } from "../trace_value.ts";
import { type IndexedRun, readLink } from "./indexed_run.ts";
import { isFault, isFaultAction } from "./is_fault.ts";
import type { ToldStep } from "./tell_effects.ts";
import { nameReceivers, tellMessage } from "./told_message.ts";

/** Maximum number of keys, or of prevented effects, that the sentence about a crash names. */
const NAMED_MAX = 4;

/** Tells an event that happens at no node. */
export function tellNetworkEvent({ run, event, isEvidence }: ToldStep): Sentence {
  const { kind } = event;
  if (kind === "settle") return [tellSettle(event, run)];
  if (kind === "cut") return words`The network cuts ${nameLinks(event)}`;
  if (kind === "heal") return words`The network restores ${nameLinks(event)}`;
  const { from, to } = readLink(event.message);
  const message = tellMessage(TraceValue.of(event, isEvidence), run.vocabulary);
  const name = nameCallMessage(event.payload, run.counterexample.trace);
  const what = words`${from}'s ${name ?? abridge(message.content, message.noun(1))}`;
  const way = from === to ? "" : ` on its way to ${to}`;
  return words`The network ${kind === "drop" ? "loses" : "duplicates"} ${what}${way}`;
}

/** Tells a crash between two steps or inside one, and what becomes of writes that were not synced. */
export function tellCrash(event: TraceEvent, run: IndexedRun): Sentence {
  const keys = listUnsyncedKeys(event, run);
  const losesPower = isPowerFailure(event, run);
  // Nearly every crash inside a handler cuts the power, which only matters to unsynced writes.
  const cause = losesPower && (!event.torn || keys.length > 0) ? " in a power failure" : "";
  const crash = words`crashes${cause}${event.torn ? words` ${tellMoment(event, run)}` : ""}`;
  if (keys.length === 0) return crash;
  const names = keys.length > NAMED_MAX
    ? `${keys.length} keys`
    : joinItems(keys.map((code) => [{ code }]));
  return words`${crash}, ${losesPower ? "losing" : "keeping"} its unsynced writes of ${names}`;
}

/** Only the schedule tells a power failure from another crash between two steps. */
export function isPowerFailure(event: TraceEvent, run: IndexedRun): boolean {
  if (event.torn) return !event.keepsCache;
  if (event.kind !== "crash") return false;
  const earlierCount = run.listEarlier(event).filter(({ kind }) => kind === "crash").length;
  const crashes = run.counterexample.schedule
    .flatMap((action) => action.kind === "crash" && action.node === event.node ? action : []);
  return crashes[earlierCount]?.losesUnsynced === true;
}

function listUnsyncedKeys(crash: TraceEvent, run: IndexedRun): string[] {
  const keys = new Set<string>();
  for (const event of [...run.listEarlier(crash), crash]) {
    for (const { kind, name = "" } of event.effects) {
      if (kind === "write") keys.add(name);
      if (kind === "save" || kind === "sync") keys.clear();
    }
    if (event !== crash && keys.size > 0 && isPowerFailure(event, run)) keys.clear();
  }
  return [...keys];
}

/** Tells the moment of a crash inside a handler by what it prevents: "before it can save `orders`". */
function tellMoment(event: TraceEvent, run: IndexedRun): Sentence {
  // Older traces and those of the reference program do not say what was prevented.
  if (event.prevented === undefined) return words`during this step`;
  // Notes change nothing, and a crash removes all timers anyway.
  const effects = event.prevented.filter(({ kind }) => kind !== "note" && !kind.endsWith("Timer"));
  if (effects.length === 0) return words`right after that`;
  const alike = Map.groupBy(effects, (effect) => formatSentence(tellPrevented(effect, "", run)));
  const deeds = [...alike.values()].slice(0, NAMED_MAX).map((group) =>
    tellPrevented(group[0], nameReceivers(event.node, group.map(({ to = "" }) => to)), run)
  );
  return words`before it can ${joinItems(deeds)}`;
}

function tellPrevented(effect: TraceEffect, to: string, { vocabulary }: IndexedRun): Sentence {
  const { kind, name = "" } = effect;
  switch (kind) {
    case "send":
      return words`send its ${tellMessage(TraceValue.of(effect), vocabulary).noun(1)} to ${to}`;
    case "sync":
      return words`sync its disk`;
    case "apply":
    case "reply":
      return words`call ${{ code: kind }}`;
    default:
      return words`${kind} ${{ code: name }}`;
  }
}

function nameLinks({ payload }: TraceEvent): string {
  const [from, to] = ["from", "to"].map((end) =>
    [Object(payload)[end]].flat().filter((node): node is NodeId => typeof node === "string")
  );
  if (from.length === to.length && to.every((node) => from.includes(node))) {
    return `the links between ${joinNames(from)}`;
  }
  // A node has no link to itself.
  const senders = from.filter((node) => to.length > 1 || node !== to[0]);
  const receivers = to.filter((node) => from.length > 1 || node !== from[0]);
  const noun = senders.length * receivers.length === 1 ? "link" : "links";
  return `the ${noun} from ${joinNames(senders)} to ${joinNames(receivers)}`;
}

/** Returns the last fault of each sort: first those of nodes, then the loss that a stall names. */
export function listMainFaults({ events, counterexample }: IndexedRun): TraceEvent[] {
  const lostStep = counterexample.stall?.losses?.[0]?.lostStep;
  const weigh = ({ node, step }: TraceEvent) => node !== null ? 2 : Number(step === lostStep);
  const faults = events.slice(0, counterexample.culprit).filter(isFault).reverse()
    .sort((one, other) => weigh(other) - weigh(one));
  const sorts = Map.groupBy(faults, ({ kind, torn }) => torn ? "crash" : kind);
  return [...sorts.values()].map(([fault]) => fault);
}

/** Returns the faults that a `settle` ends. Without any, it only lets time pass. */
export function listEndedFaults(settle: TraceEvent, { events }: IndexedRun): TraceEvent[] {
  const earlier = events.slice(0, settle.step - 1);
  return earlier.slice(earlier.findLastIndex(({ kind }) => kind === "settle") + 1).filter(isFault);
}

function tellSettle(settle: TraceEvent, run: IndexedRun): string {
  const faults = listEndedFaults(settle, run);
  const start = faults.length === 0 ? "No faults follow" : "The faults stop";
  const links = faults.some(({ kind }) => kind === "cut") ? ", and all links work again" : "";
  const later = run.events.slice(settle.step - 1);
  const nextFault = later.findIndex(isFault);
  const hasFaultAfterTrace =
    run.counterexample.schedule.filter(isFaultAction).length > run.events.filter(isFault).length;
  if (nextFault < 0 && !hasFaultAfterTrace) return `${start}${links}`;
  const calm = nextFault < 0 ? later : later.slice(0, nextFault);
  const { timeMs, payload } = calm.findLast(({ kind }) => kind === "settle") ?? settle;
  return `${start} for ${formatDuration(timeMs + Number(payload) - settle.timeMs)}${links}`;
}
