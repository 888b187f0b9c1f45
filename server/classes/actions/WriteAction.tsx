import { TextField } from "@/components/Field.tsx";
import { hasRandomName, storeStaffName } from "@/server/learners/StaffNameField.tsx";
import { abridgeNames } from "@/server/people/abridge_names.ts";
import { AnnouncementFields, findMessageError, readMessageDraft } from "../AnnouncementFields.tsx";
import { countAnnouncement, sendAnnouncement } from "../announcements.ts";
import { actorIdOf } from "../load_cohort.ts";
import type { Person } from "../roster/list_people.ts";
import type { ActionOutcome, ActionRequest } from "./action_request.ts";
import { countPeople } from "./ActionResult.tsx";

/** Sends an announcement to those of the chosen people who have joined. */
export async function runWriteAction(request: ActionRequest): Promise<ActionOutcome> {
  const { ctx, cohort, readField, chosen, step } = request;
  const { db, sendsMail } = ctx.state.services;
  const learnerIds = chosen.flatMap(({ member }) => member?.id ?? []);
  const draft = readMessageDraft(readField);
  let error: string | undefined;
  if (step === "save") {
    error = learnerIds.length === 0
      ? "Nothing was sent, because none of these people has joined. Write to them by e-mail."
      : findMessageError(draft);
  }
  if (step === "save" && error === undefined) {
    await countAnnouncement(ctx.state.services, cohort.id, actorIdOf(ctx));
    error = await storeStaffName(ctx, readField);
  }
  if (step === "save" && error === undefined) {
    const { title, text } = draft;
    const announcement = { audience: "chosen", slug: null, learnerIds, title, text } as const;
    await sendAnnouncement(db, cohort.id, announcement, actorIdOf(ctx));
    return learnerIds.length;
  }
  const note = <NotJoinedNote people={chosen.filter(({ member }) => member === null)} />;
  const reachesNobody = chosen.length > 0 && learnerIds.length === 0;
  const addresses = <AddressField people={chosen} />;
  if (step === "show" && reachesNobody) return { fields: <>{note}{addresses}</>, hasErrors: false };
  const isUnnamed = await hasRandomName(ctx);
  const fields = (
    <>
      {note}
      <AnnouncementFields draft={{ ...draft, error }} sendsMail={sendsMail} isUnnamed={isUnnamed} />
      <p class="text-sm text-muted">
        Only the recipients and staff can read it. Learners do not see who else got it.
      </p>
      {addresses}
    </>
  );
  return { fields, hasErrors: error !== undefined };
}

function NotJoinedNote({ people }: { people: readonly Person[] }) {
  if (people.length === 0) return null;
  const names = abridgeNames(people.map(({ name }) => name));
  return (
    <p class="break-words rounded-xl border border-warn px-5 py-4 text-[0.9375rem]">
      {`${countPeople(people.length)} ${people.length === 1 ? "has" : "have"} not joined, `}
      and will not get this message, even if they join later: {names}.
    </p>
  );
}

/** Offers each person's address: the roster's, or otherwise the one that they typed when joining. */
function AddressField({ people }: { people: readonly Person[] }) {
  if (people.length === 0) return null;
  const addressOf = ({ email, member }: Person) => email ?? member?.email;
  const addresses = new Set(people.flatMap((person) => addressOf(person) ?? []));
  const withoutAddress = people.filter((person) => !addressOf(person)).map(({ name }) => name);
  return (
    <div class="space-y-2 break-words">
      {addresses.size > 0 && (
        <TextField
          label="Addresses of everybody listed above, for the Bcc field of an e-mail"
          name=""
          readOnly
          value={[...addresses].join(", ")}
        />
      )}
      {withoutAddress.length > 0 && (
        <p class="text-sm text-muted">
          The class has no e-mail address for {abridgeNames(withoutAddress)}.
        </p>
      )}
    </div>
  );
}
