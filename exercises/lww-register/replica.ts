import { assertMethods, type Data, formatValue, type NodeId } from "@/engine/mod.ts";
import {
  type DataType,
  describeUpdates,
  listLastUpdates,
  type ObservedRead,
  replicasOf,
  type Replicated,
  shareResult,
  type Spec,
  type Update,
  violationAbout,
} from "@/engine/replicated/mod.ts";

/**
 * A client's write or delete. `set` is null for a delete, and `now` is the time on the replica's
 * clock.
 */
export interface Write {
  readonly set: string | null;
  readonly now: number;
  /** Number of times that the client makes this write. Default: 1. */
  readonly times?: number;
}

interface Register extends Replicated {
  set(value: string, now: number): void;
  delete(now: number): void;
  get(): unknown;
}

const METHODS = ["set", "delete", "get", "state", "merge"] as const;

export const EXPORTS = { LWWRegister: "class" } as const;

/**
 * Defines how the grader calls the learner's register, and how it describes writes to the learner.
 */
export const register: DataType<Write> = {
  create: (program, id) =>
    assertMethods(
      new (program.LWWRegister as new (id: NodeId) => Register)(id),
      "LWWRegister",
      METHODS,
    ),
  perform: (replica, { set, now, times = 1 }) => {
    for (let count = 0; count < times; count++) {
      if (set === null) (replica as Register).delete(now);
      else (replica as Register).set(set, now);
    }
  },
  // Accept null instead of undefined.
  read: (replica) => (replica as Register).get() ?? null,
  show: formatText,
  tell: ({ set, now, times }) => {
    if (times !== undefined) return `${times} writes of ${formatText(set)} at ${now} ms`;
    return set === null ? `delete at ${now} ms` : `${formatText(set)} at ${now} ms`;
  },
  probes: [{ set: "probe", now: 5_000 }, { set: null, now: 6_000 }],
};

export const spawn = replicasOf(register);

/**
 * Checks that a replica shows the value of one of the newest writes: those that no other write had
 * seen.
 */
export const newestWins: Spec<Write> = (shown, known) => {
  const { node, step, value } = shown;
  const newestWrites = findNewestWrites(known);
  if (isValueOfWrite(value, newestWrites)) return;
  const showsText = `At step ${step}, ${node} shows ${formatText(value)}`;
  if (known.length === 0) {
    return violationAbout(`${showsText}, although no write has reached it yet.`, [shown]);
  }
  const shownWrite = known.findLast(({ body }) => body.set === value);
  const newerWrite = newestWrites.find(({ past }) =>
    shownWrite !== undefined && past.includes(shownWrite.id)
  );
  if (shownWrite === undefined || newerWrite === undefined) {
    const writesText = describeUpdates(newestWrites, register.tell, node);
    const newestText = newestWrites.length === 1
      ? "write that reached it is"
      : "writes that reached it are";
    return violationAbout(`${showsText}. The newest ${newestText} ${writesText}.`, [
      ...newestWrites,
      shown,
    ]);
  }
  const message =
    `${showsText}, which ${shownWrite.node} wrote at step ${shownWrite.step}. ${newerWrite.node} had seen ` +
    `that write before its ${
      register.tell(newerWrite.body)
    } (step ${newerWrite.step}), which should win.`;
  return violationAbout(message, [shownWrite, newerWrite, shown]);
};

/** Checks that of two concurrent writes, the later one wins. */
export const laterTimestampWins: Spec<Write> = (shown, known) => {
  const newestWrites = findNewestWrites(known);
  const latestNow = Math.max(...newestWrites.map(({ body }) => body.now));
  // `newestWins` reports values that are not among the newest writes.
  if (!isValueOfWrite(shown.value, newestWrites)) return;
  // The usual case needs no timestamps, which take long to compute.
  if (isValueOfWrite(shown.value, newestWrites.filter(({ body }) => body.now === latestNow))) {
    return;
  }
  const latestTimestamps = findLatestTimestamps(known);
  const isLater = (write: Update<Write>, other: Update<Write>) =>
    write.body.now > latestTimestamps.get(other.id)!;
  const winners = newestWrites.filter((write) =>
    !newestWrites.some((other) => isLater(other, write))
  );
  if (isValueOfWrite(shown.value, winners)) return;
  const loser = newestWrites.find(({ body }) => body.set === shown.value)!;
  const winner = newestWrites.find((write) => isLater(write, loser))!;
  const writesText = describeUpdates([loser, winner], register.tell, shown.node);
  const message =
    `At step ${shown.step}, ${shown.node} shows ${formatText(shown.value)} instead of ` +
    `${formatText(winner.body.set)}. These writes are concurrent, and the later one should win: ` +
    `${writesText}.`;
  return violationAbout(message, [loser, winner, shown]);
};

/** Checks both rules: `newestWins` and `laterTimestampWins`. */
export const correctWinner: Spec<Write> = (shown: ObservedRead, known) =>
  newestWins(shown, known) ?? laterTimestampWins(shown, known);

type Writes = readonly Update<Write>[];

/** Returns the writes that no other known write had seen. */
export const findNewestWrites = shareResult((known: Writes): Writes => {
  const lastWrites = listLastUpdates(known);
  const pasts = lastWrites.map(({ past }) => past);
  return lastWrites.filter(({ id }) => !pasts.some((past) => past.includes(id)));
});

function isValueOfWrite(value: Data, writes: Writes): boolean {
  return writes.length === 0 ? value === null : writes.some(({ body }) => body.set === value);
}

/**
 * Maximum difference between a write's timestamp and the largest one that its replica has seen, if
 * the replica's clock is behind.
 */
const TIMESTAMP_AHEAD_MS_MAX = 20;

/**
 * Returns the largest timestamp that a correct program could give to each write, by the write's id.
 */
const findLatestTimestamps = shareResult((known: Writes): ReadonlyMap<string, number> => {
  const latestTimestamps = new Map<string, number>();
  const steps = new Map(known.map(({ id, step }) => [id, step]));
  // Handle a write after all writes that it has seen. These have seen fewer writes, so sort by that
  // number.
  const sortedWrites = known.map(({ id, step, past, body }) => ({ id, step, past, body }))
    .sort((one, other) => one.past.length - other.past.length);
  for (const { id, step, past, body } of sortedWrites) {
    // A logical clock may also tick at each merge, so at every step.
    const timesAfterSeen = past.map((each) =>
      (latestTimestamps.get(each) ?? 0) +
      Math.max(TIMESTAMP_AHEAD_MS_MAX, step - (steps.get(each) ?? 0))
    );
    latestTimestamps.set(
      id,
      Math.max(body.now, step, ...timesAfterSeen) +
        ((body.times ?? 1) - 1) * TIMESTAMP_AHEAD_MS_MAX,
    );
  }
  return latestTimestamps;
});

/** Number of characters that a message shows of each end of a long text. */
const END_LENGTH = 15;

function formatText(value: Data): string {
  if (value === null) return "nothing";
  if (typeof value !== "string") return `a ${typeof value}`;
  if (value.length <= 2 * END_LENGTH) return formatValue(JSON.stringify(value));
  const ends = `${value.slice(0, END_LENGTH)}…${value.slice(-END_LENGTH)}`;
  return `${formatValue(JSON.stringify(ends))} (${value.length} characters)`;
}
