import { useEffect, useMemo, useRef } from "preact/hooks";

interface SourceLinesProps {
  readonly source: string;
  /** Numbers of the executed lines, ordered by their last execution. */
  readonly lines: readonly number[];
  /** True if the node crashed after the last of these lines. */
  readonly crashes?: boolean;
}

/** The program's lines that a step executed, with the lines around them. */
export function SourceLines({ source, lines, crashes = false }: SourceLinesProps) {
  const excerpts = useMemo(() => readExcerpts(source, lines), [source, lines]);
  const box = useRef<HTMLDivElement>(null);
  const lastLine = useRef<HTMLLIElement>(null);
  useEffect(() => {
    const line = lastLine.current;
    if (box.current === null || line === null) return;
    // Scroll this box only. `scrollIntoView` would also scroll the page.
    box.current.scrollTop = line.offsetTop - box.current.clientHeight / 2;
  }, [excerpts]);
  if (lines.length === 0) {
    return (
      <p class="text-sm text-muted">
        {crashes
          ? "The run does not show at which line the node crashed."
          : "No line of the program ran in this step."}
      </p>
    );
  }
  const lastNumber = lines.at(-1);
  return (
    <section>
      <p class="text-sm font-semibold">
        The lines that ran,{" "}
        <span class="font-normal text-muted">
          {crashes ? `up to the crash after line ${lastNumber}` : `line ${lastNumber} last`}
        </span>
      </p>
      <div
        ref={box}
        role="group"
        tabindex={0}
        aria-label="The lines that ran"
        class="relative mt-1 max-h-44 overflow-y-auto rounded-md border border-line bg-sunken py-1 font-mono text-[0.8125rem] leading-relaxed"
      >
        {excerpts.map((excerpt) => (
          <ol key={excerpt[0].number} class="py-1">
            {excerpt.map(({ number, text, hasRun }) => (
              <li
                key={number}
                ref={number === lastNumber ? lastLine : undefined}
                class={`flex ${number === lastNumber ? "bg-accent/10" : ""}`}
              >
                <RanMark hasRun={hasRun} />
                <span
                  class={`w-8 shrink-0 pr-2 text-right tabular-nums ${
                    number === lastNumber ? "" : "text-muted"
                  }`}
                >
                  {number}
                </span>
                <span
                  class={`min-w-0 flex-1 whitespace-pre-wrap break-words pr-3 ${
                    hasRun ? "" : "text-muted"
                  }`}
                >
                  {text}
                </span>
              </li>
            ))}
          </ol>
        ))}
      </div>
    </section>
  );
}

function RanMark({ hasRun }: { hasRun: boolean }) {
  return (
    <span class="w-6 shrink-0 text-center text-accent">
      {hasRun && (
        <>
          <span aria-hidden="true">▸</span>
          <span class="sr-only">ran:</span>
        </>
      )}
    </span>
  );
}

/** A line of a program, with its number. */
interface SourceLine {
  /** Line number, from 1. */
  readonly number: number;
  readonly text: string;
  readonly hasRun: boolean;
}

/** Number of lines to show before and after an executed line. */
const CONTEXT_LINES = 1;

/**
 * Returns the executed lines with the lines around them, as one excerpt per continuous range.
 * Removes the indentation that all these lines have.
 */
export function readExcerpts(source: string, lines: readonly number[]): SourceLine[][] {
  const sourceLines = source.split("\n");
  const ranLines = new Set(lines);
  const excerpts: SourceLine[][] = [];
  let previousNumber = -1;
  for (let number = 1; number <= sourceLines.length; number++) {
    if (!isNear(number, ranLines)) continue;
    if (number !== previousNumber + 1) excerpts.push([]);
    excerpts.at(-1)!.push({ number, text: sourceLines[number - 1], hasRun: ranLines.has(number) });
    previousNumber = number;
  }
  const indentation = Math.min(
    ...excerpts.flat().map(({ text }) => text.trim() === "" ? Infinity : text.search(/\S/)),
  );
  return excerpts.map((excerpt) =>
    excerpt.map((line) => ({ ...line, text: line.text.slice(indentation) }))
  );
}

function isNear(number: number, ranLines: ReadonlySet<number>): boolean {
  for (let offset = -CONTEXT_LINES; offset <= CONTEXT_LINES; offset++) {
    if (ranLines.has(number + offset)) return true;
  }
  return false;
}
