/** The form fields for settling open claims. */
import type { ComponentChildren } from "preact";
import { SelectField } from "@/components/Field.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { formatCount } from "@/lib/format_count.ts";
import type { RosterTable } from "@/server/db/schema.ts";
import { normalizeEmail } from "@/server/learners/email_address.ts";
import type { ClaimGroup } from "./claim_groups.ts";
import type { Claimant, OpenClaim } from "./open_claims.ts";
import type { ClaimDecision } from "./settle_claims.ts";

const FIELD_PREFIX = "claim-";
const NO_ENTRY = "none";

/** The values that the form was sent with, by field. Undefined for a new form. */
export type ClaimValues = ReadonlyMap<string, string> | undefined;

export function readClaimDecisions(values: ReadonlyMap<string, string>): ClaimDecision[] {
  return [...values].filter(([name, value]) => name.startsWith(FIELD_PREFIX) && value !== "")
    .map(([name, value]) => {
      const [entryId, replacedId] = value.split(" ");
      const learnerId = name.slice(FIELD_PREFIX.length);
      return { learnerId, entryId: value === NO_ENTRY ? null : entryId, replacedId };
    });
}

function toValue({ id, learner_id }: RosterTable): string {
  return learner_id === null ? id : `${id} ${learner_id}`;
}

/** Lists each member beside their entry, already ticked. */
export function ClearClaims(
  { claims, values }: { claims: readonly OpenClaim[]; values: ClaimValues },
) {
  return (
    <ul class="mt-3 border-t border-line text-[0.9375rem]">
      {claims.map(({ member, entries: [entry] }) => (
        <li key={member.id} class="border-b border-line">
          <label class="flex items-center gap-3 py-2">
            <input
              type="checkbox"
              name={FIELD_PREFIX + member.id}
              value={toValue(entry)}
              checked={values?.has(FIELD_PREFIX + member.id) ?? true}
              class="h-4 w-4 shrink-0"
            />
            <span class="grid min-w-0 flex-1 gap-x-6 break-words sm:grid-cols-2">
              <bdi class="font-medium">{describeEntry(entry)}</bdi>
              <span class="text-muted">
                joined as <bdi>{[member.name, ...member.addresses].join(", ")}</bdi>
              </span>
            </span>
          </label>
        </li>
      ))}
    </ul>
  );
}

/** Shows the accounts that claim one entry side by side. */
export function RivalClaims({ group, values, mayReplace }: {
  group: ClaimGroup;
  values: ClaimValues;
  /** True if the visitor may take an entry away from its account. */
  mayReplace: boolean;
}) {
  const { entry, holder, claims, scoredCounts } = group;
  const sharedAddress = entry === undefined ? claims[0].sharedAddress : undefined;
  return (
    <fieldset class="mt-5 min-w-0">
      <legend class="break-words font-semibold">
        <bdi>
          {entry === undefined ? sharedAddress ?? "No matching entry" : describeEntry(entry)}
        </bdi>
      </legend>
      {sharedAddress !== undefined && (
        <p class="mt-1 max-w-[75ch] text-[0.9375rem] text-muted">
          These accounts gave the same address, and may be one student's. Only one of them can have
          it in the gradebook. Remove the others on “People”, or choose “Not on the roster” for
          them.
        </p>
      )}
      <div class="mt-2 grid gap-3 sm:grid-cols-2">
        {holder !== undefined && (
          <AccountCard
            {...holder}
            scoredCount={scoredCounts.get(holder.id)}
            addresses={holder.email === null ? [] : [holder.email]}
          >
            <p class="text-sm font-semibold">
              This account has the entry.
              {holder.hasOwnProof &&
                " The student used the personal link or single sign-on."}
            </p>
          </AccountCard>
        )}
        {claims.map(({ member, entries, wasRemoved, choices }) => (
          <AccountCard key={member.id} {...member} scoredCount={scoredCounts.get(member.id)}>
            <p class="mb-3 text-[0.9375rem]">
              {describeEvidence(member, entries)}
              {wasRemoved && (
                <strong class="block">
                  An account with this address was removed from the class.
                </strong>
              )}
            </p>
            <EntryChoice
              member={member}
              choices={choices.filter(({ learner_id }) => mayReplace || learner_id === null)}
              value={values?.get(FIELD_PREFIX + member.id)}
            />
          </AccountCard>
        ))}
      </div>
    </fieldset>
  );
}

function AccountCard(
  { name, addresses, joinedAt, scoredCount = 0, children }: Claimant & {
    scoredCount?: number;
    children: ComponentChildren;
  },
) {
  return (
    <div class="min-w-0 break-words rounded-xl border border-line bg-panel px-4 py-3">
      <bdi class="font-medium">{name}</bdi>
      <p class="text-[0.9375rem]">{addresses.join(", ")}</p>
      <p class="mb-2 text-sm text-muted">
        Joined <Timestamp iso={joinedAt} />
        {`, has points in ${formatCount(scoredCount, "exercise")}`}
      </p>
      {children}
    </div>
  );
}

function EntryChoice({ member, choices, value }: {
  member: Claimant;
  choices: readonly RosterTable[];
  value: string | undefined;
}) {
  return (
    <SelectField label={`Who is “${member.name}”?`} name={FIELD_PREFIX + member.id}>
      <option value="">Decide later</option>
      {choices.map((entry) => (
        <option key={entry.id} value={toValue(entry)} selected={value === toValue(entry)}>
          {describeEntry(entry) + (entry.learner_id === null ? "" : " (replace the other account)")}
        </option>
      ))}
      <option value={NO_ENTRY} selected={value === NO_ENTRY}>Not on the roster</option>
    </SelectField>
  );
}

function describeEvidence({ addresses }: Claimant, entries: readonly RosterTable[]): string {
  const [byAddress, byName] = [true, false].map((hasAddress) =>
    entries.filter(({ email }) => addresses.includes(normalizeEmail(email ?? "")) === hasAddress)
      .map(({ name }) => name).join(" or ")
  );
  return [
    byAddress && `The address belongs to ${byAddress}.`,
    byName && `The name matches ${byName}.`,
  ]
    .filter(Boolean).join(" ");
}

function describeEntry({ name, email, student_number }: RosterTable): string {
  return [...new Set([name, email ?? student_number])].filter(Boolean).join(", ");
}
