import { useDataText } from "@/components/DataText.tsx";
import { LogCell } from "@/components/log/LogCell.tsx";
import type { BoardValue as Value } from "@/explanations/board/board.ts";
import { SHORT_NUMBER_MAX } from "@/explanations/board/fit_board.ts";
import type { BoardProps } from "./Board.tsx";

/** Matches the values that stand for nothing, in both languages. */
const BLANK_PATTERN = /^(null|undefined|None|\[\]|\{\}|set\(\))$/;
const SHORT_NUMBER_PATTERN = new RegExp(`^\\d{1,${SHORT_NUMBER_MAX}}$`);

/** A value on the board. It is a button that goes to its last change. */
export function BoardValue({ value, onOrigin }: { value: Value } & Pick<BoardProps, "onOrigin">) {
  const { kind, change, before, warning, findOrigin } = value;
  const title = useDataText(value.title);
  const remark = useDataText(describeChange(value));
  const attributes = {
    title: remark ? `${title}\n${remark}` : title,
    class: `board-value board-${kind}`,
    "data-change": change,
    "data-warning": warning,
  };
  const content = (
    <>
      <Content value={value} />
      {kind === "entry" && before !== undefined && <small aria-hidden="true">was {before}</small>}
      {remark && <span class="sr-only">{` (${remark})`}</span>}
    </>
  );
  return findOrigin === undefined
    ? <span {...attributes}>{content}</span>
    : (
      <button type="button" {...attributes} onClick={() => onOrigin(findOrigin())}>
        {content}
      </button>
    );
}

function Content({ value }: { value: Value }) {
  const { kind, term, isApplied, warning, before = "" } = value;
  const text = useDataText(value.text);
  if (kind === "entry") return <LogCell label={text} term={term} isApplied={isApplied} />;
  if (kind === "snapshot") return <span class="sr-only">in the snapshot</span>;
  if (kind === "absent") return <span class={warning ? "" : "sr-only"}>none</span>;
  if (kind === "node" && /^n\d+$/.test(text)) {
    return (
      <>
        <span class="sr-only">n</span>
        {text.slice(1)}
      </>
    );
  }
  const showsBoth = [before, text].every((each) => SHORT_NUMBER_PATTERN.test(each));
  return (
    <span class={BLANK_PATTERN.test(text) ? "board-blank" : ""}>
      {showsBoth && <i aria-hidden="true">{before}→</i>}
      {text}
    </span>
  );
}

function describeChange({ change, before, warning }: Value): string {
  return [
    change === "removed" && "removed in this step",
    change === "set" && "set in this step",
    before !== undefined && `was ${before}`,
    warning,
  ].filter(Boolean).join(", ");
}
