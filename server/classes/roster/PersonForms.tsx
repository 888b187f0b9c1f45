import type { ComponentChildren } from "preact";
import { Button } from "@/components/Button.tsx";
import { ConfirmChange } from "@/components/ConfirmChange.tsx";
import { SelectField, TextField } from "@/components/Field.tsx";
import type { RosterEntry } from "./roster.ts";
import { findIdentifier, type Person, personKey } from "./list_people.ts";
import type { RosterEntryError } from "./find_entry_error.ts";
import { toSeenPerson } from "./replaced_person_values.ts";
import { SectionNameField } from "../sections/SectionField.tsx";
import { SeenField } from "@/server/forms/SeenField.tsx";

/** Submitted values of a form about a person, and error messages by field. */
export interface RosterEntryDraft {
  readonly entry: RosterEntry;
  readonly error?: RosterEntryError;
}

/** Form to edit a roster entry. */
export function RosterEntryForm({ person, sections, draft, children }: {
  person: Person;
  sections: readonly string[];
  draft: RosterEntryDraft | undefined;
  /** A question to answer before the draft is saved. */
  children?: ComponentChildren;
}) {
  const { name, email, studentNumber, section } = draft?.entry ?? person;
  const errorOf = (field: keyof RosterEntry) =>
    draft?.error?.field === field ? draft.error.message : undefined;
  return (
    <form method="post">
      <SeenField values={toSeenPerson(person)} />
      {children}
      <div class="grid items-start gap-5 sm:grid-cols-2">
        <div class="sm:col-span-2">
          <TextField label="Name" name="name" value={name} error={errorOf("name")} required />
        </div>
        <TextField label="E-mail" name="email" value={email ?? ""} error={errorOf("email")} />
        <TextField
          label="Student number"
          name="studentNumber"
          value={studentNumber ?? ""}
          error={errorOf("studentNumber")}
        />
        <SectionNameField
          name="section"
          sections={sections}
          value={section ?? ""}
          error={errorOf("section")}
        />
      </div>
      <p class="mt-3 text-sm text-muted">
        {person.member === null ? "Not joined yet." : (
          <>
            Joined as{" "}
            <bdi>{[person.member.name, person.member.email].filter(Boolean).join(", ")}</bdi>.
            Learners change that name themselves.
          </>
        )}
      </p>
      <div class="mt-5">
        <Button name="action" value="change">Save</Button>
      </div>
    </form>
  );
}

/** Form to merge this person with another entry for the same person. */
export function MergePeopleForm(
  { person, others }: { person: Person; others: readonly Person[] },
) {
  return (
    <form method="post">
      <SeenField values={toSeenPerson(person)} />
      <h2 class="text-xl font-semibold tracking-tight">Listed twice?</h2>
      <p class="mt-2 max-w-[60ch] text-[0.9375rem] text-muted">
        Merge this person with another row. What this row has stays, and the other row fills in what
        is missing.
      </p>
      <div class="mt-4 flex flex-wrap items-end gap-3">
        <div class="min-w-0 flex-1 basis-64">
          <SelectField label="The same person" name="other" required>
            <option value="">Choose a person</option>
            {others.map((other) => (
              <option key={personKey(other)} value={personKey(other)} class="notranslate">
                {describePerson(other)}
              </option>
            ))}
          </SelectField>
        </div>
        <Button kind="secondary" name="action" value="merge">Merge</Button>
      </div>
    </form>
  );
}

function describePerson(person: Person): string {
  const joined = person.member === null ? "not joined" : "joined";
  return [person.name, findIdentifier(person), joined].filter(Boolean).join(", ");
}

/** Form to separate a roster entry from the wrong account. */
export function SeparateAccountForm({ person }: { person: Person }) {
  return (
    <form method="post">
      <SeenField values={toSeenPerson(person)} />
      <h2 class="text-xl font-semibold tracking-tight">Somebody else's account?</h2>
      <p class="mt-2 max-w-[60ch] text-[0.9375rem] text-muted">
        If <bdi>{person.member?.name}</bdi>{" "}
        is not this person, separate the two. Both stay on the list, and this person can still join.
        Their section and extensions stay with them, and the submissions with the account.
      </p>
      <div class="mt-4">
        <Button kind="secondary" name="action" value="separate">Separate</Button>
      </div>
    </form>
  );
}

/** Form to remove a person from the roster and the cohort. */
export function RemovePersonForm({ person }: { person: Person }) {
  const isMember = person.member !== null;
  return (
    <form method="post">
      <SeenField values={toSeenPerson(person)} />
      <h2 class="text-xl font-semibold tracking-tight">Remove</h2>
      <p class="mt-2 max-w-[60ch] text-[0.9375rem] text-muted">
        {isMember
          ? "This person leaves the class and keeps everything they submitted. They can return only " +
            'if you readmit them, under "Removed" on "People".'
          : "This person's personal link stops working."}
      </p>
      <div class="mt-4">
        <Button kind="danger" name="action" value="remove">
          {isMember ? "Remove from the class" : "Remove from the roster"}
        </Button>
      </div>
    </form>
  );
}

/** Asks before a removal deletes what only a roster entry has: see `describeSoleHoldings`. */
export function ConfirmRemovalForm({ cohortId, person, holdings }: {
  cohortId: string;
  person: Person;
  holdings: readonly string[];
}) {
  return (
    <form method="post" class="max-w-2xl">
      <SeenField values={toSeenPerson(person)} />
      <input type="hidden" name="asked" value={holdings.join()} />
      <ConfirmChange
        question="Delete this person's records?"
        saveLabel="Remove and delete records"
        cancelUrl={`/teach/cohorts/${cohortId}/people`}
        action={{ name: "action", value: "remove" }}
      >
        <p class="mt-2 text-[0.9375rem]">
          This row has the only copy of{" "}
          {holdings.join(", ")}. You cannot undo the removal. If the person has another row, merge
          the two instead.
        </p>
      </ConfirmChange>
    </form>
  );
}
