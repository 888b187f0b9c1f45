import { FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import type { FieldReader } from "@/server/forms/posted_form.ts";
import { STAFF_NAME_FIELD, StaffNameField } from "@/server/learners/StaffNameField.tsx";

const TITLE_LENGTH_MAX = 120;
const TEXT_LENGTH_MAX = 5_000;

export interface MessageDraft {
  readonly title: string;
  readonly text: string;
  /** The author's name, if the form asked for it. */
  readonly signature?: string;
  readonly error?: string;
}

export function readMessageDraft(readField: FieldReader): MessageDraft {
  const text = readField("text").replaceAll("\r\n", "\n");
  return { title: readField("title"), text, signature: readField(STAFF_NAME_FIELD) };
}

export function findMessageError({ title, text }: MessageDraft): string | undefined {
  if (title === "" || title.length > TITLE_LENGTH_MAX) {
    return `Enter a title of at most ${TITLE_LENGTH_MAX} characters.`;
  }
  if (text === "" || text.length > TEXT_LENGTH_MAX) {
    return `Enter a message of at most ${TEXT_LENGTH_MAX.toLocaleString("en")} characters.`;
  }
}

/** The part of an announcement's form that follows its recipients. */
export function AnnouncementFields({ draft, sendsMail, isUnnamed }: {
  draft: MessageDraft;
  sendsMail: boolean;
  /** True if the author still has a random name, so the form must ask for a real one. */
  isUnnamed: boolean;
}) {
  return (
    <>
      <TextField
        label="Title"
        name="title"
        required
        maxLength={TITLE_LENGTH_MAX}
        value={draft.title}
      />
      <label class="text-sm font-semibold">
        Text
        <textarea
          name="text"
          rows={8}
          required
          maxLength={TEXT_LENGTH_MAX}
          class="mt-1.5 block w-full rounded-md border border-muted bg-panel px-3 py-2 text-[0.9375rem] font-normal"
        >
          {draft.text}
        </textarea>
      </label>
      {isUnnamed && <StaffNameField value={draft.signature} />}
      {draft.error && <FormError>{draft.error}</FormError>}
      <div class="flex items-center gap-4 text-sm text-muted">
        <Button name="deed" value="save" class="shrink-0">Send</Button>
        {sendsMail
          ? "Learners see it on this site, and get it by e-mail."
          : "Learners see it on this site. The site sends no e-mail."}
      </div>
    </>
  );
}
