/** Reads the text of an explanation, and compares each claim with the raw run. */
import { type Claim, listFalseClaims, readMs } from "./claims/claim.ts";
import { CRASH_CLAIMS } from "./claims/crashes.ts";
import { GOSSIP_CLAIMS } from "./claims/gossip.ts";
import { JUDGE_CLAIMS } from "./claims/judges.ts";
import { PAXOS_CLAIMS } from "./claims/paxos.ts";
import { ELECTION_CLAIMS } from "./claims/raft_elections.ts";
import { LOG_CLAIMS } from "./claims/raft_logs.ts";
import { REPLICA_CLAIMS } from "./claims/replicas.ts";
import { SERVICE_CLAIMS } from "./claims/services.ts";
import { STORE_CLAIMS } from "./claims/stores.ts";
import type { Facts } from "./facts.ts";
import type { RawRun } from "./raw_run.ts";

export const CLAIMS: readonly Claim[] = [
  ...CRASH_CLAIMS,
  ...ELECTION_CLAIMS,
  ...GOSSIP_CLAIMS,
  ...JUDGE_CLAIMS,
  ...LOG_CLAIMS,
  ...PAXOS_CLAIMS,
  ...REPLICA_CLAIMS,
  ...SERVICE_CLAIMS,
  ...STORE_CLAIMS,
];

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
    ...listFalseClaims(CLAIMS, message, selectUntilDeadline(message, run.facts)),
    ...findLookalikes(message),
    ...find(/\bsteps? (\d+)/g, (step) => +step <= events.length),
    ...find(
      /\bAt step (\d+), (n\d+)\b/g,
      (step, node) =>
        +step === 0 || [events[+step - 1]?.node, events[+step - 1]?.from].includes(node),
    ),
    ...find(/One round of it takes steps? (\d+).*? next one starts at step (\d+)/g, (...steps) => {
      const [one, next] = steps.map((step) => events[+step - 1]);
      return one.node === next?.node && one.kind === next.kind &&
        typeOf(one.payload) === typeOf(next.payload);
    }),
    ...find(/no faults after step (\d+)/g, (step) => isFaultless(step)),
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

/** A message that ends with a deadline says nothing about the time after it. */
function selectUntilDeadline(message: string, facts: Facts): Facts {
  const [, ms, step] = /(\d+) ms after step (\d+)(?:, although .*)?\.$/.exec(message) ?? [];
  return step === undefined ? facts : facts.until(facts.timeOf(+step) + +ms);
}

/** Returns the quoted texts that look like another text, such as an "a" with a combining accent. */
function findLookalikes(message: string): string[] {
  return message.match(/"[^"]*"/g)?.filter((text) => text !== text.normalize()) ?? [];
}

const DURATION = /\b\d[\d,.]*\s(?:ms|seconds?|minutes?|s)\b/g;

const TYPE_FIELDS = ["type", "kind", "op"];

export function typeOf(payload: unknown): string | undefined {
  return TYPE_FIELDS.map((name) => Object(payload)[name]).find((type) => typeof type === "string");
}
