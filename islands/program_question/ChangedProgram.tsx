import { useEffect, useRef } from "preact/hooks";
import { splitTokens, type Token } from "@/components/split_tokens.ts";
import type { Change } from "@/languages/changes.ts";
import type { LanguageName } from "@/languages/languages.ts";

/** A program, split for its colors. */
export interface ColoredProgram {
  readonly lines: readonly (readonly Token[])[];
  readonly language: LanguageName;
}

/** The whole program, scrolled to its change. */
export function ChangedProgram({ change, ...program }: ColoredProgram & { change?: Change }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = box.current!;
    const rows = [...element.querySelectorAll<HTMLElement>(".quiz-removed, .quiz-added")];
    if (rows.length === 0) return;
    // Lines wrap differently after a resize. `scrollIntoView` would also scroll the page.
    const observer = new ResizeObserver(() => {
      const height = rows.reduce((sum, row) => sum + row.offsetHeight, 0);
      element.scrollTop = rows[0].offsetTop - Math.max(0, element.clientHeight - height) / 2;
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [change]);
  return (
    <div ref={box} role="group" tabindex={0} aria-label="The program" class="code quiz-program">
      <Lines {...program} change={change} first={1} last={program.lines.length} />
    </div>
  );
}

/** Only the lines of a change. */
export function ChangeExcerpt({ change, ...program }: ColoredProgram & { change: Change }) {
  return (
    <div class="code quiz-excerpt">
      <Lines {...program} change={change} first={change.line} last={change.lastLine} />
    </div>
  );
}

function Lines(
  { lines, language, change, first, last }:
    & ColoredProgram
    & { change?: Change; first: number; last: number },
) {
  const rows = lines.slice(first - 1, last).flatMap((tokens, index): LineProps[] => {
    const number = first + index;
    if (!change || number < change.line || number > change.lastLine) return [{ number, tokens }];
    if (change.replacement === undefined) return [{ number, tokens, mark: "removed" }];
    const [added] = splitTokens(change.replacement, language);
    return [
      { number, tokens, mark: "removed", other: added },
      { number, tokens: added, mark: "added", other: tokens },
    ];
  });
  return (
    <div class={`quiz-lines quiz-${language}`}>
      {rows.map((row) => <Line key={`${row.number} ${row.mark}`} {...row} />)}
    </div>
  );
}

interface LineProps {
  readonly number: number;
  readonly tokens: readonly Token[];
  readonly mark?: "removed" | "added";
  /** The other version of the line. The tokens that differ from it stand out. */
  readonly other?: readonly Token[];
}

/**
 * Draws the indentation apart, so that the rest of a long line can wrap beside it. A copy would have
 * a line break between the two, so it gets the indentation from text without a size instead.
 */
function Line({ number, tokens, mark, other = tokens }: LineProps) {
  const indentation = tokens[0]?.text.trim() === "" ? tokens[0].text : "";
  const from = countEqual(tokens, other);
  const to = tokens.length - countEqual(tokens.slice(from).reverse(), other.slice(from).reverse());
  const render = (start: number, end?: number) =>
    tokens.slice(start, end).map(({ text, kind }, index) =>
      kind === undefined ? text : <span key={index} class={`token-${kind}`}>{text}</span>
    );
  return (
    <div class={mark && `quiz-${mark} ${other === tokens ? "quiz-struck" : ""}`}>
      <span class="quiz-number">{number}</span>
      <span class="quiz-sign" aria-hidden="true">{mark && (mark === "added" ? "+" : "−")}</span>
      {mark && <span class="sr-only select-none">{mark}:</span>}
      <code class="quiz-indentation" data-text={indentation} />
      <code>
        {tokens.length === 0 ? <br /> : <span class="quiz-copied">{indentation}</span>}
        {render(indentation === "" ? 0 : 1, from)}
        {from < to && <mark>{render(from, to)}</mark>}
        {render(to)}
      </code>
    </div>
  );
}

function countEqual(tokens: readonly Token[], others: readonly Token[]): number {
  const index = tokens.findIndex(({ text }, index) => text !== others[index]?.text);
  return index < 0 ? tokens.length : index;
}
