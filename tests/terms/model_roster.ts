/** The model's rules for telling people apart, and for correcting that by hand. */
import {
  type Account,
  changeSections,
  type Cohort,
  countedSubmissionsOf,
  type Entry,
  extensionsOf,
  findPerson,
  type Identity,
  openingsOf,
  type Person,
  SLUGS,
} from "./model.ts";
import { addMember, endMembership, excludeEarlierWork, keepRecord } from "./model_record.ts";

/** A learner joins with the join code, which proves nothing, or with an entry's personal link. */
export function joinByCode(cohort: Cohort, account: Account, email: string | null, entry?: Entry) {
  if (!cohort.members.has(account)) addMember(cohort, account, { email, joinedAtMs: Date.now() });
  if (entry !== undefined) giveEntry(cohort, entry, account);
}

/** Lists the members who wait for staff: an entry matches them, or could be theirs. */
export function listWaiting(cohort: Cohort): Account[] {
  const hasRoster =
    2 * cohort.entries.filter(({ account }) => account).length >= cohort.members.size ||
    cohort.entries.some(({ account, isAbandoned }) => !account && !isAbandoned);
  const unlisted = [...cohort.members].filter(([account]) => !findPerson(cohort, account).entry);
  const removals = cohort.removed?.flatMap((account) => account.removals?.get(cohort) ?? []) ?? [];
  return unlisted.filter(([account, { email, joinedAtMs, separatedFrom, ruledOut }]) => {
    const addresses = [email, account.signInEmail].filter(Boolean);
    const hasRival = unlisted.some(([other, membership]) =>
      other !== account && !membership.ruledOut &&
      (addresses.includes(membership.email) || addresses.includes(other.signInEmail))
    );
    if (hasRival && !ruledOut) return true;
    const hasReturned = removals.some((removal) =>
      removal.atMs <= joinedAtMs && addresses.includes((removal.entry ?? removal).email)
    );
    const byAddress = cohort.entries.filter((entry) => addresses.includes(entry.email));
    const byName = cohort.entries.filter(({ name }) => name === account.name);
    const fitting = byAddress.some((each) => byName.includes(each)) ? [] : byName;
    const free = cohort.entries.filter((entry) => !entry.account && !entry.isAbandoned);
    return ((hasRoster || hasReturned) && !separatedFrom && !ruledOut) ||
      [...byAddress, ...fitting, ...free]
        .some((entry) => entry !== separatedFrom && !ruledOut?.includes(entry));
  }).map(([account]) => account);
}

/** Staff give a waiting member an entry, even another account's, or say that none is theirs. */
export function settleClaim(cohort: Cohort, account: Account, entry: Entry | undefined): void {
  if (entry === undefined) {
    return void (cohort.members.get(account)!.ruledOut = [...cohort.entries]);
  }
  if (entry.account !== undefined) separate(cohort, { entry, account: entry.account });
  giveEntry(cohort, entry, account);
}

/** An account that gets an entry also gets its grades by hand, and its section if it has one. */
function giveEntry(cohort: Cohort, entry: Entry, account: Account | undefined): void {
  entry.account = account;
  if (account !== undefined) entry.isUnconfirmed = false;
  if (account !== undefined) entry.isAbandoned = false;
  const membership = cohort.members.get(account!);
  entry.section ??= membership?.section;
  delete membership?.section;
  for (const held of listHeld(cohort)) if (held.entry === entry) held.account = account;
  keepNewestGrades(cohort);
}

/** Lists the things that can belong to an entry, an account or both. */
function listHeld({ grades, records }: Cohort): { entry?: Entry; account?: Account }[] {
  return [...grades, ...records];
}

function keepNewestGrades(cohort: Cohort): void {
  cohort.grades = cohort.grades.filter((grade, place, all) =>
    !all.slice(place + 1).some(({ account, entry, slug }) =>
      slug === grade.slug && (account ?? entry) === (grade.account ?? grade.entry)
    )
  );
}

/** A student comes from a platform, which vouches for who they are. */
export function joinByLaunch(cohort: Cohort, account: Account, identity: Identity): void {
  const own = findEntryOf(cohort, identity, account);
  if (own !== undefined) fillIn(own, identity);
  if (findPerson(cohort, account).entry || cohort.members.get(account)?.separatedFrom) return;
  joinByCode(cohort, account, null);
  placeOnRoster(cohort, account, identity);
}

function placeOnRoster(cohort: Cohort, account: Account, identity: Omit<Entry, "account">): void {
  const free = cohort.entries.filter((entry) => entry.account === undefined);
  const entry = storeEntry(cohort, identity, match([identity], free, isOtherPerson).get(identity));
  entry.section ??= identity.section;
  giveEntry(cohort, entry, account);
}

/** The instructor lets a removed account back in, with a copy of the entry that it had. */
export function readmit(cohort: Cohort, account: Account): void {
  const { email, entry } = account.removals!.get(cohort)!;
  account.removals!.delete(cohort);
  joinByCode(cohort, account, email);
  if (entry !== undefined) placeOnRoster(cohort, account, entry);
}

/** Finds a platform user's entry: their account's, or a free one with their number or address. */
export function findEntryOf(cohort: Cohort, identity: Identity, account?: Account) {
  const free = cohort.entries.filter((entry) => entry.account === undefined);
  const nameless = { ...identity, name: "" };
  return cohort.entries.find((entry) => account !== undefined && entry.account === account) ??
    match([nameless], free, () => true).get(nameless);
}

/** An instructor imports a list. It adds people and fills in data, and removes nobody. */
export function importList(cohort: Cohort, list: readonly Omit<Entry, "account">[]): void {
  changeSections(
    cohort,
    () =>
      storeList(cohort, list).filter((_, index) => list[index].section).map((entry) => ({
        entry,
        account: entry.account,
      })),
  );
}

function storeList(cohort: Cohort, list: readonly Omit<Entry, "account">[]): Entry[] {
  const known = match(
    list,
    cohort.entries,
    isOtherPerson,
    (one, other) => one.email !== other.email,
  );
  const addresses = cohort.entries.map(({ email }) => email);
  return list.map((each): Entry => {
    const entry = known.get(each);
    // A known person gets the list's address, unless somebody on the roster has it.
    if (entry !== undefined && !addresses.includes(each.email)) {
      entry.email = each.email ?? entry.email;
    }
    const stored = storeEntry(cohort, entry ? { ...each, email: null } : each, entry);
    return Object.assign(stored, { section: each.section ?? stored.section });
  });
}

function storeEntry(cohort: Cohort, { name, email, number }: Identity, known?: Entry): Entry {
  if (known === undefined) cohort.entries.push(known = { name, email, number });
  return fillIn(known, { name, email, number });
}

export function fillIn(entry: Entry, { email, number }: Identity): Entry {
  entry.email ??= email;
  entry.number ??= number;
  return entry;
}

/**
 * Pairs people by number, then address, then name. A key counts if it fits one on each side.
 * A number does not count if both name and address differ.
 */
function match<One extends Identity, Other extends Identity>(
  ones: readonly One[],
  others: readonly Other[],
  areDifferent: (one: One, other: Other) => boolean,
  differInAddress: (one: One, other: Other) => boolean = isOtherPerson,
): Map<One, Other> {
  const pairs = new Map<One, Other>();
  for (const keys of [["number", "name", "email"], ["number"], ["email"], ["name"]] as const) {
    const [key] = keys;
    const openOnes = ones.filter((each) => !pairs.has(each));
    const openOthers = others.filter((each) => ![...pairs.values()].includes(each));
    for (const one of openOnes.filter((each) => each[key] !== null)) {
      const hasKey = (each: Identity) => keys.every((name) => each[name] === one[name]);
      const [other, ...more] = openOthers.filter(hasKey);
      if (other === undefined || more.length + openOnes.filter(hasKey).length > 1) continue;
      const hasOnlyNumber = one.name !== other.name && differInAddress(one, other);
      const isRejected = { number: hasOnlyNumber, email: false, name: areDifferent(one, other) };
      if (!isRejected[key]) pairs.set(one, other);
    }
  }
  return pairs;
}

function isOtherPerson(one: Identity, other: Identity): boolean {
  return (["number", "email"] as const).some((key) =>
    one[key] !== null && other[key] !== null && one[key] !== other[key]
  );
}

/** Merges two rows. At most one has an account, and the first row's data wins. */
export function mergePeople(cohort: Cohort, people: readonly Person[]): void {
  const account = people[0].account ?? people[1].account;
  mergeEntries(cohort, people.flatMap((each) => each.entry ?? []), account);
}

function mergeEntries(cohort: Cohort, [entry, otherEntry]: readonly Entry[], account?: Account) {
  if (otherEntry !== undefined) {
    storeEntry(cohort, otherEntry, entry);
    entry.isUnconfirmed = false;
    entry.section ??= otherEntry.section;
    moveExtensions(cohort, otherEntry, entry);
    for (const held of listHeld(cohort)) if (held.entry === otherEntry) held.entry = entry;
    for (const each of cohort.members.values()) {
      if (each.separatedFrom === otherEntry) each.separatedFrom = entry;
    }
    cohort.entries = cohort.entries.filter((each) => each !== otherEntry);
  }
  if (entry !== undefined) giveEntry(cohort, entry, account);
  const membership = cohort.members.get(account!);
  if (membership && membership.separatedFrom === entry) membership.separatedFrom = undefined;
}

export function mergeAccounts(cohorts: readonly Cohort[], from: Account, into: Account): void {
  keepGradesApart(cohorts, [from, into]);
  from.mergedInto = into;
  into.wasRematched = true;
  into.submissions.push(...from.submissions);
  into.drafts.push(...from.drafts);
  into.openings.push(...from.openings);
  for (const cohort of cohorts) {
    const [dissolved, kept] = [from, into].map((each) => cohort.members.get(each));
    if (dissolved !== undefined && kept !== undefined) {
      kept.joinedAtMs = Math.min(kept.joinedAtMs, dissolved.joinedAtMs);
      kept.section ??= dissolved.section;
      kept.email ??= dissolved.email;
      kept.separatedFrom ??= dissolved.separatedFrom;
      // Members are in the order of joining, and the earlier time of the two stays.
      const members = [...cohort.members];
      cohort.members.clear();
      for (const [account, membership] of members) {
        if (account === from) cohort.members.set(into, kept);
        else cohort.members.set(account, membership);
      }
    }
    if (dissolved !== undefined && kept === undefined) cohort.members.set(into, dissolved);
    cohort.members.delete(from);
    moveExtensions(cohort, from, into);
    for (const held of listHeld(cohort)) if (held.account === from) held.account = into;
    keepNewestGrades(cohort);
  }
}

/** Neither account brings work of an earlier class, or anything at all into an archived one. */
function keepGradesApart(cohorts: readonly Cohort[], pair: readonly Account[]): void {
  const places = cohorts.flatMap((cohort) => {
    const rank = (account: Account): number => findPerson(cohort, account).entry ? 0 : 1;
    const joinedAt = (account: Account): number => cohort.members.get(account)!.joinedAtMs;
    const [member, second] = pair.filter((each) => cohort.members.has(each))
      .sort((one, other) => rank(one) - rank(other) || joinedAt(one) - joinedAt(other));
    if (member === undefined) return [];
    const other = pair.find((each) => each !== member)!;
    if (second === undefined) excludeEarlierWork(cohort, other, joinedAt(member));
    return [{ cohort, other }];
  });
  for (const { cohort, other } of places.filter(({ cohort }) => cohort.isArchived)) {
    deleteAccount(cohort, other);
    for (const { source } of other.submissions) cohort.final!.results.delete(source);
    cohort.final = {
      ...cohort.final!,
      openings: cohort.final!.openings.difference(new Set(other.openings)),
    };
  }
}

/** A learner cannot connect accounts whose entries contradict each other. */
export function areTwoPeople(cohort: Cohort, accounts: readonly Account[]): boolean {
  const [one, other] = accounts.flatMap((account) => findPerson(cohort, account).entry ?? []);
  if (other === undefined) return false;
  if (one.number !== null && other.number !== null) return one.number !== other.number;
  return one.name !== other.name && isOtherPerson(one, other);
}

/** A learner makes one account of two. The platform's stays, and its entry if that has an address. */
export function connectAccounts(cohorts: readonly Cohort[], pair: readonly [Account, Account]) {
  const [kept, dissolved] = pair;
  kept.signInEmail = dissolved.signInEmail;
  kept.password = dissolved.password;
  mergeAccounts(cohorts, dissolved, kept);
  for (const cohort of cohorts) {
    const entries = pair.flatMap((account) => findPerson(cohort, account).entry ?? []);
    if (cohort.members.has(kept)) kept.removals?.delete(cohort);
    else if (dissolved.removals?.has(cohort) && !kept.removals?.has(cohort)) {
      (kept.removals ??= new Map()).set(cohort, dissolved.removals.get(cohort)!);
      cohort.removed!.push(kept);
    }
    dissolved.removals?.delete(cohort);
    mergeEntries(cohort, entries[0]?.email === null ? entries.toReversed() : entries, kept);
  }
}

export function separate(cohort: Cohort, { entry, account }: Required<Person>): void {
  giveEntry(cohort, entry, undefined);
  const membership = cohort.members.get(account)!;
  membership.separatedFrom = entry;
  account.wasRematched = true;
  if (membership.email === entry.email) membership.email = null;
}

/** When a member deletes their data, the class keeps their record on a roster entry. */
export function deleteAccount(cohort: Cohort, account: Account): void {
  account.removals?.delete(cohort);
  const membership = cohort.members.get(account);
  let { entry } = findPerson(cohort, account);
  const reasons = extensionsOf(cohort, { entry, account }).map(({ reason }) => reason);
  (cohort.erasedReasons ??= []).push(...reasons);
  if (membership !== undefined && (entry || cohort.isArchived || hasRecord(cohort, account))) {
    const typed = membership.email ?? account.signInEmail ?? null;
    const email = cohort.entries.some((each) => each.email === typed) ? null : typed;
    const isUnconfirmed = listWaiting(cohort).includes(account);
    entry ??= Object.assign(storeEntry(cohort, { name: account.name, email, number: null }), {
      isUnconfirmed,
    });
    entry.section ??= membership.section;
    for (const grade of cohort.grades) if (grade.account === account) grade.entry = entry;
    keepRecord(cohort, account, entry);
    moveExtensions(cohort, account, entry);
    giveEntry(cohort, entry, undefined);
    entry.isAbandoned = true;
  }
  cohort.grades = cohort.grades.filter((each) => each.account !== account);
  cohort.records = cohort.records.filter((each) => each.account !== account);
  cohort.extensions.delete(account);
  cohort.members.delete(account);
}

function hasRecord(cohort: Cohort, account: Account): boolean {
  const work = SLUGS.flatMap((slug) => countedSubmissionsOf(cohort, { account }, slug));
  return work.some(({ result }) => typeof result === "number") ||
    cohort.grades.some((each) => each.account === account) ||
    extensionsOf(cohort, { account }).length + openingsOf(cohort, account).length > 0;
}

/** The account keeps the person's extensions and grades, in case it returns. */
export function removePerson(cohort: Cohort, person: Person): void {
  const { entry, account } = person;
  if (account !== undefined) cohort.extensions.set(account, extensionsOf(cohort, person));
  endMembership(cohort, account);
  for (const held of listHeld(cohort).filter((each) => entry && each.entry === entry)) {
    Object.assign(held, { account, entry: undefined });
  }
  cohort.grades = cohort.grades.filter((each) => each.account ?? each.entry);
  keepNewestGrades(cohort);
  cohort.entries = cohort.entries.filter((each) => each !== entry);
}

function moveExtensions({ extensions }: Cohort, from: Entry | Account, to: Entry | Account): void {
  extensions.set(to, [...extensions.get(to) ?? [], ...extensions.get(from) ?? []]);
  extensions.delete(from);
}
