import type { ComponentChildren } from "preact";
import type { AccessToken } from "./access_tokens.ts";
import { RESET_LINK_HOURS, type UnusedResetLink } from "./reset_links.ts";
import { FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import type { StoredLearner } from "@/server/learners/learners.ts";
import type { PasskeyTable } from "@/server/db/schema.ts";
import { describeShare, type ListedShare } from "@/server/submissions/shares/shares.ts";
import { decodeUtf8 } from "@/server/http/read_body.ts";
import { SeenField } from "@/server/forms/SeenField.tsx";

const SECTION_CLASS = "mt-12 border-t border-line pt-8";
const TITLE_CLASS = "text-2xl font-semibold tracking-tight";
const TEXT_CLASS = "mt-3 max-w-[64ch] text-[0.9375rem] text-muted";

/** A user's sign-in methods. */
export interface SignInMethodList {
  readonly email: string | undefined;
  readonly passkeys: readonly PasskeyTable[];
  /** Name of the OpenID Connect provider, if the user signs in with it. */
  readonly providerName: string | undefined;
}

export function PersonCohorts({ cohorts, person }: {
  cohorts: readonly { id: string; name: string }[];
  person: StoredLearner;
}) {
  const { id, role } = person;
  return (
    <p class="mt-3 text-[0.9375rem] text-muted">
      {role === "learner" ? "A learner" : `An ${role}`}
      {cohorts.length > 0 && ", in "}
      {cohorts.map((cohort, index) => (
        <span key={cohort.id}>
          {index > 0 && ", "}
          <a
            href={`/teach/cohorts/${cohort.id}/learners/${encodeURIComponent(id)}`}
            class="font-medium text-accent hover:underline"
          >
            {cohort.name}
          </a>
        </span>
      ))}
    </p>
  );
}

export function SignInMethodSection(
  { person, signInMethods }: { person: StoredLearner; signInMethods: SignInMethodList },
) {
  const { email, passkeys, providerName } = signInMethods;
  const hasNoMethod = email === undefined && passkeys.length === 0 && providerName === undefined;
  return (
    <section class={SECTION_CLASS}>
      <h2 class={TITLE_CLASS}>Sign-in methods</h2>
      <ul class="mt-4 space-y-2 text-[0.9375rem]">
        {email !== undefined && (
          <li>
            Password for <span class="break-all font-medium">{email}</span>
          </li>
        )}
        {passkeys.map(({ id, name, created_at, used_at }) => (
          <li key={id}>
            Passkey from <span class="font-medium">{name}</span>,{" "}
            {used_at === null ? "added" : "last used"} <Timestamp iso={used_at ?? created_at} />
          </li>
        ))}
        {providerName !== undefined && <li>Connected with {providerName}</li>}
        {hasNoMethod && (
          <li>
            {person.account_since === null
              ? "No account: only a cookie in their browser identifies them."
              : "None: they can only use browsers where they are already signed in."}
          </li>
        )}
      </ul>
    </section>
  );
}

/** A new reset link. It is shown only once. */
export interface NewResetLink {
  readonly href: string;
}

export function ResetLinkSection({ person, link, newLink }: {
  person: StoredLearner;
  link: UnusedResetLink | undefined;
  newLink: NewResetLink | undefined;
}) {
  if (person.account_since === null) return null;
  return (
    <section class={SECTION_CLASS}>
      <h2 class={TITLE_CLASS}>Reset link</h2>
      <p class={TEXT_CLASS}>
        For people who can no longer sign in. Anyone who opens the link can sign in to this account
        and set a new password, so make sure who asks for it, and send it to nobody else. It works
        once, and expires after {RESET_LINK_HOURS} hours.
      </p>
      {newLink !== undefined && <NewResetLinkBox {...newLink} />}
      {newLink === undefined && link !== undefined && (
        <p class="mt-4 text-[0.9375rem]">
          {link.authorName ?? "Somebody"} created one{" "}
          <Timestamp iso={link.createdAt} />, valid until{" "}
          <Timestamp iso={link.expiresAt} />. It cannot be shown again.
        </p>
      )}
      <form method="post" class="mt-5 flex flex-wrap gap-3">
        <SeenField values={{ link: link?.createdAt ?? "" }} />
        <Button kind={newLink ? "secondary" : "primary"} name="deed" value="make link">
          {link === undefined ? "Create reset link" : "Replace reset link"}
        </Button>
        {link !== undefined && (
          <Button kind="secondary" name="deed" value="take back link">Revoke</Button>
        )}
      </form>
    </section>
  );
}

function NewResetLinkBox({ href }: NewResetLink) {
  return (
    <div role="status" class="mt-5 rounded-xl border-2 border-accent bg-panel px-5 py-5">
      <p class="text-[0.9375rem]">
        Copy it now. It will not be shown again.
      </p>
      <code class="mt-3 block select-all break-all rounded-md border border-line bg-sunken px-3 py-2 text-[0.8125rem] text-ink">
        {href}
      </code>
    </div>
  );
}

/**
 * Submitted values of the form that revokes tokens or shared links, and the reason why it was
 * rejected.
 */
export interface RevokeDraft {
  readonly action: "tokens" | "shares";
  readonly chosen: readonly string[];
  readonly reason: string;
  readonly error: string;
  readonly field?: "reason";
}

const REASON_LENGTH_MAX = 500;
/** Prefix for the names of checkboxes, followed by the id of the selected item. */
const CHECKBOX_PREFIX = "chosen:";

/** Reads the form: which items to revoke, and the reason. */
export function readRevokeForm(
  form: ReadonlyMap<string, Uint8Array>,
):
  | { readonly chosen: readonly string[]; readonly reason: string }
  | Omit<RevokeDraft, "action"> {
  const chosen = [...form.keys()].filter((name) => name.startsWith(CHECKBOX_PREFIX))
    .map((name) => name.slice(CHECKBOX_PREFIX.length));
  const reason = decodeUtf8(form.get("reason") as Uint8Array<ArrayBuffer> | undefined).trim();
  if (chosen.length === 0) return { chosen, reason, error: "Choose at least one." };
  if (reason !== "" && reason.length <= REASON_LENGTH_MAX) return { chosen, reason };
  const error =
    `Give a reason of at most ${REASON_LENGTH_MAX} characters. The learner and the audit log get it.`;
  return { chosen, reason, error, field: "reason" };
}

interface Revocable {
  readonly id: string;
  readonly label: ComponentChildren;
  readonly about: ComponentChildren;
}

export function AccessTokenSection({ tokens, draft }: {
  tokens: readonly AccessToken[];
  draft: RevokeDraft | undefined;
}) {
  const rows = tokens.map(({ name, createdAt, usedAt }): Revocable => ({
    id: name,
    label: name,
    about: (
      <>
        created <Timestamp iso={createdAt} />, {usedAt === null ? "never used" : (
          <>
            last used <Timestamp iso={usedAt} />
          </>
        )}
      </>
    ),
  }));
  return (
    <section class={SECTION_CLASS}>
      <h2 class={TITLE_CLASS}>Tokens</h2>
      <p class={TEXT_CLASS}>Their own programs use these to submit and to read submissions.</p>
      <RevokeForm action="tokens" rows={rows} draft={draft} />
    </section>
  );
}

export function SharedLinkSection({ shares, draft }: {
  shares: readonly ListedShare[];
  draft: RevokeDraft | undefined;
}) {
  const rows = shares.map((share): Revocable => ({
    id: share.id,
    label: share.promise,
    about: (
      <>
        {describeShare(share)}, <Timestamp iso={share.created_at} />,{" "}
        <a href={`/t/${share.id}`} class="text-accent underline underline-offset-4">
          {`/t/${share.id}`}
        </a>
      </>
    ),
  }));
  return (
    <section class={SECTION_CLASS}>
      <h2 class={TITLE_CLASS}>Shared links</h2>
      <p class={TEXT_CLASS}>Anyone with the link can see these runs, programs and results.</p>
      <RevokeForm action="shares" rows={rows} draft={draft} />
    </section>
  );
}

/** Form to revoke several items at once, for the same reason. */
function RevokeForm({ action, rows, draft }: {
  action: RevokeDraft["action"];
  rows: readonly Revocable[];
  draft: RevokeDraft | undefined;
}) {
  if (rows.length === 0) return <p class="mt-4 text-[0.9375rem]">None.</p>;
  const shownDraft = draft?.action === action ? draft : undefined;
  const formError = shownDraft?.field === undefined ? shownDraft?.error : undefined;
  return (
    <form method="post" class="mt-5">
      <ul class="border-t border-line">
        {rows.map(({ id, label, about }) => (
          <li key={id} class="flex gap-3 border-b border-line py-3">
            <input
              type="checkbox"
              id={`${action}-${id}`}
              name={CHECKBOX_PREFIX + id}
              checked={shownDraft?.chosen.includes(id)}
              class="mt-1 h-5 w-5 shrink-0 accent-accent"
            />
            <div class="min-w-0">
              <label for={`${action}-${id}`} class="break-words font-medium">{label}</label>
              <p class="break-words text-sm text-muted">{about}</p>
            </div>
          </li>
        ))}
      </ul>
      {formError !== undefined && <FormError class="mt-4">{formError}</FormError>}
      <div class="mt-5 flex flex-wrap items-start gap-3">
        <div class="min-w-[14rem] flex-1">
          <TextField
            label="Reason, shown to the learner"
            name="reason"
            required
            maxlength={REASON_LENGTH_MAX}
            value={shownDraft?.reason}
            error={shownDraft?.field === "reason" ? shownDraft.error : undefined}
          />
        </div>
        <Button kind="secondary" class="mt-[1.625rem]" name="deed" value={action}>Revoke</Button>
      </div>
    </form>
  );
}
