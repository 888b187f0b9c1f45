import { FormError } from "@/components/Alert.tsx";
import { Button } from "@/components/Button.tsx";
import { TextField } from "@/components/Field.tsx";
import { STAFF_NAME_FIELD, StaffNameField } from "@/server/learners/StaffNameField.tsx";
import type { StoredComment } from "./comments.ts";

/** Submitted values of a comment form, and their errors. */
export interface CommentDraft {
  readonly line: string;
  readonly text: string;
  /** The author's name, if the form asked for it. */
  readonly signature: string;
  readonly error: string;
}

const TEXT_LENGTH_MAX = 2_000;

/** Reads a comment on a line of a source. */
export function readCommentForm(
  readField: (name: string) => string,
  source: string,
): { line: number; text: string } | CommentDraft {
  const [line, text] = [readField("line"), readField("text").replaceAll("\r\n", "\n")];
  const lineCount = source.replace(/\n$/, "").split("\n").length;
  const createDraftWithError = (error: string) => ({
    line,
    text,
    error,
    signature: readField(STAFF_NAME_FIELD),
  });
  if (!/^\d{1,6}$/.test(line) || Number(line) < 1 || Number(line) > lineCount) {
    return createDraftWithError(`Choose a line from 1 to ${lineCount}.`);
  }
  if (text === "" || text.length > TEXT_LENGTH_MAX) {
    return createDraftWithError(
      `Write a comment of at most ${TEXT_LENGTH_MAX.toLocaleString("en")} characters.`,
    );
  }
  return { line: Number(line), text };
}

interface CommentFormProps {
  readonly draft?: CommentDraft;
  readonly lineCount: number;
  /** The page's URL without its fragment, which would take the focus from an error. */
  readonly action: string;
  /** True to ask for the author's name. */
  readonly needsName: boolean;
}

/** Form to comment on the selected line, shown below that line. */
export function LineCommentForm({ line, ...props }: CommentFormProps & { line: number }) {
  return (
    <section
      aria-label={`Comment on line ${line}`}
      class="my-3 select-none rounded-lg border-l-4 border-accent bg-panel px-4 py-4"
    >
      <CommentFields {...props} line={line} />
    </section>
  );
}

/** Form to comment on a line that the author enters by number. */
export function CommentForm(props: CommentFormProps) {
  return (
    <div class="mt-6">
      <h3 class="text-lg font-semibold tracking-tight">Comment on a line</h3>
      <p class="mt-1 text-[0.9375rem] text-muted">
        Click a line's number above, or write it here. The learner sees the comment below the line.
      </p>
      <div class="mt-4">
        <CommentFields {...props} />
      </div>
    </div>
  );
}

function CommentFields(
  { draft, lineCount, needsName, action, line }: CommentFormProps & { line?: number },
) {
  const errorId = draft === undefined ? undefined : "remark-error";
  return (
    <>
      <form
        method="post"
        action={action}
        aria-describedby={errorId}
        class={`grid gap-4 ${line === undefined ? "sm:grid-cols-[7rem_1fr]" : ""}`}
      >
        {line !== undefined ? <input type="hidden" name="line" value={line} /> : (
          <TextField
            label="Line"
            name="line"
            type="number"
            min={1}
            max={lineCount}
            required
            value={draft?.line ?? ""}
          />
        )}
        <label class="text-sm font-semibold">
          Comment
          <textarea
            name="text"
            rows={3}
            required
            autofocus={line !== undefined && draft === undefined}
            maxLength={TEXT_LENGTH_MAX}
            aria-describedby={errorId}
            class="mt-1.5 block w-full rounded-md border border-muted bg-panel px-3 py-2 text-[0.9375rem] font-normal"
          >
            {draft?.text}
          </textarea>
        </label>
        {needsName && (
          <div class={line === undefined ? "sm:col-start-2" : ""}>
            <StaffNameField value={draft?.signature} />
          </div>
        )}
        <div class={line === undefined ? "sm:col-start-2" : ""}>
          <Button name="deed" value="add">Comment</Button>
        </div>
      </form>
      {draft && <FormError id={errorId} class="mt-3">{draft.error}</FormError>}
    </>
  );
}

/** Comments on a program, which can be deleted. */
export function CommentList({ comments }: { comments: readonly StoredComment[] }) {
  if (comments.length === 0) return null;
  return (
    <ul class="mt-5 border-t border-line text-[0.9375rem]">
      {comments.map(({ id, line, text }) => (
        <li key={id} class="flex items-center gap-4 border-b border-line py-2">
          <span class="tabular-nums text-muted">{`Line ${line}`}</span>
          <span class="min-w-0 flex-1 truncate">{text}</span>
          <form method="post">
            <input type="hidden" name="remark" value={id} />
            <Button
              kind="secondary"
              name="deed"
              value="remove"
              aria-label={`Delete the comment on line ${line}`}
            >
              Delete
            </Button>
          </form>
        </li>
      ))}
    </ul>
  );
}
