/** Reads the text of an explanation, and compares each claim with the raw run. */
import type { RawRun } from "./raw_run.ts";

/** Returns the claims of a check's message that the run or the README does not back. */
export function findFalseClaims(message: string, run: RawRun, readme: string): string[] {
  const { events, world } = run;
  const text = message.replace(/"(?:[^"\\]|\\.)*"/g, '""');
  const find = (pattern: RegExp, isTrue: (...groups: string[]) => boolean) =>
    [...text.matchAll(pattern)].filter((match) => !isTrue(...match.slice(1))).map(([all]) => all);
  const isFaultless = (step: string, forMs = Infinity) =>
    events[+step - 1]?.kind === "settle" &&
    !events.slice(+step).some((event) =>
      event.timeMs < events[+step - 1].timeMs + forMs &&
      (event.torn || ["crash", "drop", "cut", "pause"].includes(event.kind))
    );
  const limits = [...readme.matchAll(DURATION)].map(([duration]) => readMs(duration));
  const times = new Set([0, world.nowMs, ...events.map(({ timeMs }) => timeMs)]);
  const isMeasured = (ms: number) => [...times].some((time) => times.has(time + ms));
  const numbers = new Set(JSON.stringify(events).match(/\d+/g)?.map(Number));
  const isBacked = (words: string, ms: number) =>
    words === ""
      // A limit, a reading of a clock, the time between two events, or what is left of a limit.
      ? limits.includes(ms) || numbers.has(ms) || isMeasured(ms) ||
        limits.some((limit) => isMeasured(limit - ms))
      : ms <= world.nowMs;
  return [
    ...find(/\bsteps? (\d+)/g, (step) => +step <= events.length),
    ...find(
      /\bAt step (\d+), (n\d+)\b/g,
      (step, node) =>
        +step === 0 || [events[+step - 1].node, events[+step - 1].from].includes(node),
    ),
    ...find(
      /\bcrashed (?:at|in the middle of) step (\d+)/g,
      (step) => events[+step - 1].kind === "crash" || events[+step - 1].torn === true,
    ),
    ...find(/(?:All faults ended at|no faults after) step (\d+)/g, (step) => isFaultless(step)),
    ...find(/no faults for (\d+) ms after step (\d+)/g, (ms, step) => isFaultless(step, +ms)),
    ...find(
      new RegExp(`(for (?:more than )?|the next |)(${DURATION.source})`, "gi"),
      (words, duration) => isBacked(words, readMs(duration)),
    ),
    ...find(
      new RegExp(`(?:must|within|due every)[a-z ]* (${DURATION.source})`, "gi"),
      (duration) => limits.includes(readMs(duration)),
    ),
  ];
}

const DURATION = /\b\d[\d,.]*\s(?:ms|seconds?|minutes?|s)\b/g;

function readMs(duration: string): number {
  const unitMs = /ms$/.test(duration) ? 1 : /minute/.test(duration) ? 60_000 : 1_000;
  return parseFloat(duration.replaceAll(",", "")) * unitMs;
}

const TYPE_FIELDS = ["type", "kind", "op"];

export function typeOf(payload: unknown): string | undefined {
  return TYPE_FIELDS.map((name) => Object(payload)[name]).find((type) => typeof type === "string");
}
