import { splitLines } from "./SourceCode.tsx";

/** A range of lines that also occurs in the other of two compared programs. */
export interface MatchingLines {
  /** Number of the passage, from 1. It is the same in both programs. */
  readonly passage: number;
  /** Numbers of the first and last line, from 1. */
  readonly from: number;
  readonly to: number;
}

/** A program in which passages shared with another program are highlighted and numbered. */
export function SourceWithMatches({ source, label, idPrefix, ranges }: {
  source: string;
  label: string;
  /**
   * Prefix of the passages' element ids, which distinguishes the two programs: `one` in `one-1`.
   */
  idPrefix: string;
  ranges: readonly MatchingLines[];
}) {
  const lines = splitLines(source);
  return (
    <pre class="code numbered max-h-[75vh]" tabindex={0} aria-label={label}><code class="contents">
      {lines.map((line, index) => {
        const sharedRange = ranges.find(({ from, to }) => index + 1 >= from && index + 1 <= to);
        const text = line === "" ? <br /> : line;
        if (sharedRange === undefined) return <span key={index}>{text}</span>;
        const isFirst = sharedRange.from === index + 1;
        return (
          <span key={index} id={isFirst ? `${idPrefix}-${sharedRange.passage}` : undefined}>
            <mark class="bg-warn/20 text-ink">
              {isFirst && <i class="sr-only select-none">{`Passage ${sharedRange.passage}: `}</i>}
              {text}
            </mark>
            {isFirst && (
              <b aria-hidden="true" class="ml-3 select-none  text-sm font-semibold text-warn">
{`(${sharedRange.passage})`}
</b>
            )}
          </span>
        );
      })}
    </code></pre>
  );
}
