import { Alert } from "@/components/Alert.tsx";
import { Button, ButtonLink } from "@/components/Button.tsx";
import { Page } from "@/components/Page.tsx";
import { Timestamp } from "@/components/Timestamp.tsx";
import { KEEP_FIELD, SEEN_FIELD } from "./posted_form.ts";
import {
  type Conflict,
  CONFLICTS_SHOWN_MAX,
  type FormConflictError,
  toStoredValues,
} from "./save_form.ts";
import { SeenField } from "./SeenField.tsx";

/** Shows the changes that a form would replace, and sends the same form again on request. */
export function ConflictPage({ error: { conflicts, form }, userId, isMultipart }: {
  error: FormConflictError;
  userId: string | undefined;
  /** True if the form came as multipart data, which has a higher size limit. */
  isMultipart: boolean;
}) {
  const { readField, seen, pageUrl, hasOtherEdits } = form;
  const stored = toStoredValues(conflicts);
  return (
    <Page title="Not saved yet" width="max-w-3xl" padding="medium">
      <h1 class="text-4xl font-semibold tracking-[-0.03em]">Not saved yet</h1>
      <Alert class="mt-4 font-serif text-lg leading-relaxed">
        {conflicts.length === 1
          ? "This changed while your page was open. Choose which version to keep."
          : "These changed while your page was open. Choose which version to keep."}
      </Alert>
      <ul class="mt-6 border-t-2 border-ink">
        {conflicts.slice(0, CONFLICTS_SHOWN_MAX).map((conflict) => (
          <Versions key={conflict.name} conflict={conflict} userId={userId} />
        ))}
      </ul>
      {conflicts.length > CONFLICTS_SHOWN_MAX && (
        <p class="mt-4">{`And ${conflicts.length - CONFLICTS_SHOWN_MAX} more.`}</p>
      )}
      <form
        method="post"
        enctype={isMultipart ? "multipart/form-data" : undefined}
        class="mt-8 flex flex-wrap gap-3"
      >
        {readField.names.filter((name) => name !== SEEN_FIELD && name !== KEEP_FIELD)
          .map((name) => <input key={name} type="hidden" name={name} value={readField(name)} />)}
        <SeenField values={{ ...seen, ...stored }} />
        <Button>Save mine anyway</Button>
        {hasOtherEdits && (
          <Button kind="secondary" name={KEEP_FIELD} value={JSON.stringify(stored)}>
            Save only my other changes
          </Button>
        )}
        <ButtonLink href={pageUrl} kind="secondary">Change nothing</ButtonLink>
      </form>
    </Page>
  );
}

function Versions({ conflict, userId }: { conflict: Conflict; userId: string | undefined }) {
  const { label, stored, typed, lastChange, describe = (value) => value || "Empty" } = conflict;
  const author = lastChange?.actorId === userId ? "you" : lastChange?.actorName;
  return (
    <li class="break-words border-b border-line py-4">
      <h2 class="text-lg font-semibold tracking-tight">{label}</h2>
      <dl class="mt-2 grid gap-x-8 gap-y-3 text-[0.9375rem] sm:grid-cols-2">
        <div class="min-w-0">
          <dt class="text-sm font-semibold text-muted">Saved now</dt>
          <dd class="whitespace-pre-line">{describe(stored)}</dd>
          {lastChange && author && (
            <dd class="mt-1 text-sm text-muted">
              Changed by <bdi>{author}</bdi>, <Timestamp iso={lastChange.createdAt} />
            </dd>
          )}
        </div>
        <div class="min-w-0">
          <dt class="text-sm font-semibold text-muted">Yours</dt>
          <dd class="whitespace-pre-line">{describe(typed)}</dd>
        </div>
      </dl>
    </li>
  );
}
