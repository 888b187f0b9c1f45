/** The model's rules for what a class keeps: from deleted accounts, earlier classes and archiving. */
import {
  type Account,
  type Cohort,
  countedSubmissionsOf,
  type Entry,
  type Membership,
  SLUGS,
  type Submission,
} from "./model.ts";

/** Adds a member. Work that has counted in another class does not count in this one. */
export function addMember(cohort: Cohort, account: Account, membership: Membership): void {
  excludeEarlierWork(cohort, account, membership.joinedAtMs);
  cohort.members.set(account, membership);
}

/** Removes a member. Their work counts again if they are readmitted. */
export function endMembership(cohort: Cohort, account: Account | undefined): void {
  if (!cohort.members.has(account!)) return;
  for (const each of listCountedWork(cohort, account!)) cohort.countedUntilRemoval.add(each.source);
  cohort.members.delete(account!);
}

export function excludeEarlierWork(cohort: Cohort, account: Account, joinedAtMs: number): void {
  const earlier = cohort.allCohorts.filter((each) => each !== cohort).flatMap((other) => [
    ...other.countedUntilRemoval,
    ...(other.members.get(account)?.joinedAtMs ?? Infinity) <= joinedAtMs
      ? listCountedWork(other, account).map(({ source }) => source)
      : [],
  ]);
  for (const { source, atMs } of account.submissions) {
    const isEarlier = atMs <= joinedAtMs && earlier.includes(source);
    if (isEarlier && !cohort.countedUntilRemoval.has(source)) cohort.earlierWork.add(source);
  }
}

/** Lists the account's own submissions that count. */
export function listCountedWork(cohort: Cohort, account: Account): Submission[] {
  return SLUGS.flatMap((slug) => countedSubmissionsOf(cohort, { account }, slug))
    .filter(({ source }) => account.submissions.some((each) => each.source === source));
}

/** An entry keeps the results and opened solutions of a member whose account is about to go. */
export function keepRecord(cohort: Cohort, account: Account, entry: Entry): void {
  const isTyped = [...cohort.members]
    .some(([other, { email }]) => other !== account && email === entry.email);
  // A new entry must not take the gradebook row of a member who has typed the same address.
  if (entry.account === undefined && isTyped) entry.email = null;
  for (const record of cohort.records) {
    if (record.account === account && !record.entry) Object.assign(record, { entry, openings: [] });
  }
  const { joinedAtMs } = cohort.members.get(account)!;
  cohort.records.push({
    entry,
    account,
    submissions: listCountedWork(cohort, account).filter(({ result }) => typeof result === "number")
      .map((each) => ({ ...each })),
    openings: account.openings.filter(({ atMs }) => atMs >= joinedAtMs),
  });
}

/** An archived class keeps the work that it has seen, with the results of that moment. */
export function archive(cohort: Cohort): void {
  const accounts = [...cohort.members.keys()];
  const submissions = accounts.flatMap((account) => account.submissions);
  cohort.isArchived = true;
  cohort.archivedAtMs = Date.now();
  cohort.final = {
    results: new Map(submissions.map(({ source, result }) => [source, result])),
    openings: new Set(accounts.flatMap(({ openings }) => openings)),
  };
}

/** After a merge, an entry may keep work that still exists. It returns to its account. */
export function restore(cohort: Cohort, existing: readonly Submission[]): void {
  cohort.isArchived = false;
  cohort.final = cohort.archivedAtMs = undefined;
  for (const record of cohort.records.filter(({ account }) => account)) {
    record.submissions = record.submissions
      .filter(({ source }) => !existing.some((each) => each.source === source));
  }
}
