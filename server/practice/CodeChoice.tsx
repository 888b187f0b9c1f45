import type { ComponentChildren } from "preact";
import { splitTokens, type Token } from "@/components/split_tokens.ts";
import { DEFAULT_LANGUAGE, isLanguageName, type LanguageName } from "@/languages/languages.ts";

interface CodeChoiceProps {
  readonly source: string;
  readonly language: LanguageName;
  /** First and last line to show. The lines before and after are folded. */
  readonly part: readonly [first: number, last: number];
  /** Line that is selected when the page opens. */
  readonly chosenLine: number | undefined;
}

/** A program in which the reader selects one line. The arrow keys move from line to line. */
export function CodeChoice({ source, language, part: [first, last], chosenLine }: CodeChoiceProps) {
  const lines = splitTokens(source.trimEnd(), language).map((tokens, index) => ({
    tokens,
    number: index + 1,
  }));
  const renderLines = (from: number, to: number) => (
    <Lines lines={lines.slice(from - 1, to)} language={language} chosenLine={chosenLine} />
  );
  return (
    <div class="code code-choice">
      <FoldedLines first={1} last={first - 1}>{renderLines(1, first - 1)}</FoldedLines>
      {renderLines(first, last)}
      <FoldedLines first={last + 1} last={lines.length}>
        {renderLines(last + 1, lines.length)}
      </FoldedLines>
    </div>
  );
}

/** Reads the form's field `line`: `12`, or in another language, `12:python`. */
export function parseLineField(value: string): { line: number; language: LanguageName } {
  const [line, name] = value.split(":");
  return { line: Number(line), language: isLanguageName(name) ? name : DEFAULT_LANGUAGE.name };
}

function Lines({ lines, language, chosenLine }: {
  language: LanguageName;
  lines: readonly { readonly tokens: readonly Token[]; readonly number: number }[];
  chosenLine: number | undefined;
}) {
  const suffix = language === DEFAULT_LANGUAGE.name ? "" : `:${language}`;
  return (
    <>
      {lines.map(({ tokens, number }) =>
        tokens.length === 0
          ? (
            <div key={number}>
              <br />
            </div>
          )
          : (
            <label key={number}>
              <input
                type="radio"
                name="line"
                value={number + suffix}
                checked={number === chosenLine}
              />
              <span>{number}</span>
              <LineOfCode tokens={tokens} />
            </label>
          )
      )}
    </>
  );
}

/** Keeps the indentation apart, so that the rest of a long line can wrap beside it. */
function LineOfCode({ tokens }: { tokens: readonly Token[] }) {
  const indentation = tokens[0].text.trim() === "" ? tokens[0].text : "";
  return (
    <code>
      <span>{indentation}</span>
      <span>
        {tokens.slice(indentation === "" ? 0 : 1).map(({ text, kind }, index) =>
          kind === undefined ? text : <span key={index} class={`token-${kind}`}>{text}</span>
        )}
      </span>
    </code>
  );
}

function FoldedLines({ first, last, children }: {
  first: number;
  last: number;
  children: ComponentChildren;
}) {
  if (first > last) return null;
  return (
    <details>
      <summary>Show lines {first} to {last}</summary>
      {children}
    </details>
  );
}
