import type { ComponentChildren } from "preact";

/** A comment on a line. */
export interface SourceComment {
  readonly id: string;
  /** Line number, from 1. */
  readonly line: number;
  readonly text: string;
  readonly author: string | null;
}

/** Form for a staff member's comment on a line. Clicking the line's number opens it. */
export interface CommentFormState {
  /** The line below which the form is open; undefined if it is below the program. */
  readonly line: number | undefined;
  readonly form: ComponentChildren;
}

interface SourceCodeProps {
  readonly source: string;
  readonly label: string;
  readonly comments?: readonly SourceComment[];
  readonly commentFormState?: CommentFormState;
}

/** A submitted program with line numbers, and comments below their lines. */
export function SourceCode({ source, label, comments = [], commentFormState }: SourceCodeProps) {
  const lines = source.replace(/\n$/, "").split("\n").map((text, index) => ({
    ...{ text, number: index + 1 },
    comments: comments.filter(({ line }) => line === index + 1),
  }));
  const isCommentable = commentFormState !== undefined;
  const lastLineBeforeForm = commentFormState?.line ?? lines.length;
  const [before, after] = [lines.slice(0, lastLineBeforeForm), lines.slice(lastLineBeforeForm)];
  return (
    <>
      <Lines label={label} isCommentable={isCommentable} lines={before} />
      {commentFormState?.line !== undefined && commentFormState.form}
      {after.length > 0 && (
        <Lines
          isCommentable={isCommentable}
          label={`${label}, continued`}
          lines={after}
          isContinued
        />
      )}
    </>
  );
}

function Lines({ lines, label, isCommentable, isContinued = false }: {
  lines: readonly { text: string; number: number; comments: readonly SourceComment[] }[];
  label: string;
  isCommentable: boolean;
  /** True if the line numbers continue those of the previous block. */
  isContinued?: boolean;
}) {
  return (
    <pre
      class={`code numbered ${isContinued ? "continued" : ""}`}
      tabindex={0}
      aria-label={label}
    ><code class="contents">
      {lines.map(({ text, number, comments }) => (
        <>
          <span key={number} id={isCommentable ? `line-${number}` : undefined}>
            {isCommentable && <CommentLink line={number} />}
            {text === "" ? "\u200b" : text}
          </span>
          {comments.map((comment) => (
            <em key={comment.id} id={`remark-${comment.id}`} class="remark">
              <strong>{`${comment.author ?? "Staff"}: `}</strong>
              {comment.text}
            </em>
          ))}
        </>
      ))}
    </code></pre>
  );
}

/**
 * Link on the line's number that opens the comment form there. It cannot be reached with the
 * keyboard, since the form below the program is quicker.
 */
function CommentLink({ line }: { line: number }) {
  return (
    <a
      href={`?line=${line}#line-${line}`}
      title={`Comment on line ${line}`}
      tabindex={-1}
      aria-hidden="true"
    />
  );
}
