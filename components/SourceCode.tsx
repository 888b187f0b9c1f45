import { type ComponentChildren, Fragment } from "preact";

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
  /** Returns the URL that opens the form below a line. */
  readonly createUrl: (line: number) => string;
}

interface SourceCodeProps {
  readonly source: string;
  readonly label: string;
  readonly comments?: readonly SourceComment[];
  readonly commentFormState?: CommentFormState;
}

/** A browser and a language may disagree on whether these end a line, and so a comment. */
const AMBIGUOUS_LINE_ENDS = /[\v\f\x85\u2028\u2029]/g;

/** Splits a program into lines. Show an empty one as `<br>`: a character in it would be copied. */
export function splitLines(source: string): string[] {
  return source.replace(AMBIGUOUS_LINE_ENDS, "\ufffd").replace(/\r?\n$/, "").split(/\r?\n/);
}

/** A submitted program with line numbers, and comments below their lines. */
export function SourceCode({ source, label, comments = [], commentFormState }: SourceCodeProps) {
  const lines = splitLines(source).map((text, index) => ({
    ...{ text, number: index + 1 },
    comments: comments.filter(({ line }) => line === index + 1),
  }));
  const createUrl = commentFormState?.createUrl;
  const lastLineBeforeForm = commentFormState?.line ?? lines.length;
  const [before, after] = [lines.slice(0, lastLineBeforeForm), lines.slice(lastLineBeforeForm)];
  return (
    <>
      <Lines label={label} createUrl={createUrl} lines={before} />
      {commentFormState?.line !== undefined && commentFormState.form}
      {after.length > 0 && (
        <Lines
          createUrl={createUrl}
          label={`${label}, continued`}
          lines={after}
          isContinued
        />
      )}
    </>
  );
}

function Lines({ lines, label, createUrl, isContinued = false }: {
  lines: readonly { text: string; number: number; comments: readonly SourceComment[] }[];
  label: string;
  createUrl: CommentFormState["createUrl"] | undefined;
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
        <Fragment key={number}>
          <span id={createUrl ? `line-${number}` : undefined}>
            {createUrl && <CommentLink line={number} url={createUrl(number)} />}
            {text === "" ? <br /> : text}
          </span>
          {comments.map((comment) => (
            <em key={comment.id} id={`remark-${comment.id}`} tabindex={-1} class="remark">
              <strong>{`${comment.author ?? "Staff"}: `}</strong>
              {comment.text}
            </em>
          ))}
        </Fragment>
      ))}
    </code></pre>
  );
}

/**
 * Link on the line's number that opens the comment form there. It cannot be reached with the
 * keyboard, since the form below the program is quicker.
 */
function CommentLink({ line, url }: { line: number; url: string }) {
  return (
    <a
      href={`${url}#line-${line}`}
      title={`Comment on line ${line}`}
      tabindex={-1}
      aria-hidden="true"
    />
  );
}
