import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { describeMoment } from "@/lib/describe_moment.ts";
import { loadModule } from "../lazy/load_module.ts";
import { readAttempt } from "./api_client.ts";
import { useElementId } from "./id_prefix.ts";
import type { ProgramFiles } from "./use_work_in_language.ts";
import type { Workspace } from "./use_workspace.ts";
import { readNonce } from "@/components/read_nonce.ts";

/** A program with which the learner's program can be compared. */
interface ComparableProgram {
  readonly key: string;
  readonly label: string;
  /** Returns the program's text. Throws an error with a message for the learner. */
  load(): Promise<string>;
}

export interface ProgramDiffProps {
  readonly others: readonly ComparableProgram[];
  readonly language: LanguageName;
  readonly initialKey: string;
  readonly readProgram: () => string;
  readonly close: () => void;
}

/**
 * Shows the differences between the learner's program and another one: the starter, an earlier
 * attempt, or a draft from another page.
 */
export function ProgramDiff(props: ProgramDiffProps) {
  const { others, initialKey, close } = props;
  const [key, setKey] = useState(initialKey);
  const heading = useRef<HTMLHeadingElement>(null);
  const headingId = useElementId("compare-title");
  const other = others.find((each) => each.key === key) ?? others[0];
  const { host, statusText } = useComparison(other, props);

  useLayoutEffect(() => {
    const opener = document.activeElement as HTMLElement;
    heading.current?.focus();
    // On closing, return the focus to the button that opened the comparison.
    return () => opener.focus();
  }, []);

  return (
    <section
      aria-labelledby={headingId}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        // Escape would also restore a maximized pane, or close the workspace.
        event.preventDefault();
        close();
      }}
      class="flex min-h-0 flex-1 flex-col bg-panel"
    >
      <div class="flex flex-wrap items-center gap-x-3 gap-y-1 border-b border-line px-4 py-1.5">
        <h2 ref={heading} id={headingId} tabindex={-1} class="text-sm font-semibold">
          Compared with
        </h2>
        <select
          aria-label="Compared with"
          value={other.key}
          onChange={(event) => setKey(event.currentTarget.value)}
          class="min-h-[2.25rem] min-w-0 max-w-full rounded-md border border-line bg-sunken px-2 text-sm text-ink"
        >
          {others.map(({ key, label }) => <option key={key} value={key}>{label}</option>)}
        </select>
        <p role="status" class="text-sm text-muted">{statusText}</p>
        <button
          type="button"
          onClick={close}
          class="ml-auto min-h-[2.25rem] rounded-md px-2 text-[0.9375rem] text-muted hover:text-ink"
        >
          Close
        </button>
      </div>
      <div ref={host} class="flex min-h-0 flex-1 flex-col" />
    </section>
  );
}

/** Shows the comparison in an element, and describes its result or state. */
function useComparison(other: ComparableProgram, { language, readProgram }: ProgramDiffProps) {
  const host = useRef<HTMLDivElement>(null);
  const [statusText, setStatusText] = useState("Loading");
  useEffect(() => {
    let isCancelled = false;
    let destroy = () => {};
    setStatusText("Loading");
    Promise.all([other.load(), loadModule(() => import("./create_comparison_view.ts"))]).then(
      ([before, { createComparisonView }]) => {
        if (isCancelled) return;
        const label = `From ${other.label} to your program`;
        const options = { language, before, after: readProgram(), label, nonce: readNonce() };
        const comparison = createComparisonView({ ...options, parent: host.current! });
        destroy = comparison.destroy;
        setStatusText(describeDifferences(comparison.changeCount, other));
      },
      () =>
        !isCancelled &&
        setStatusText("It could not be loaded. Check your connection and try again."),
    );
    return () => {
      isCancelled = true;
      destroy();
    };
  }, [other.key]);
  return { host, statusText };
}

function describeDifferences(changeCount: number, { label }: ComparableProgram): string {
  const [name] = label.split(",");
  if (changeCount === 0) return `Your program is the same as ${name}.`;
  return `Your program differs from ${name} in ${
    changeCount === 1 ? "one place" : `${changeCount} places`
  }.`;
}

const BEGINNING_LABELS = {
  starter: "the starter",
  pass: "your pass of the previous part",
  attempt: "your attempt at the previous part",
  nothing: "an empty file",
};

/** Lists the programs that the learner's program can be compared with. */
export function listComparablePrograms(
  { language, attempts, program: { draft: { other } } }: Workspace,
  { beginning }: ProgramFiles,
): readonly ComparableProgram[] {
  const others: ComparableProgram[] = attempts.map(({ id, createdAt, standing }, index) => ({
    key: id,
    label: `attempt ${attempts.length - index}, ${standing}, ${describeMoment(createdAt)}`,
    load: () => readAttempt(id),
  })).filter((_, index) => getLanguage(attempts[index].language).name === language);
  const label = BEGINNING_LABELS[beginning.kind];
  others.unshift({ key: "starter", label, load: () => Promise.resolve(beginning.source) });
  if (other !== undefined) {
    const load = () => Promise.resolve(other.text);
    others.unshift({ key: "theirs", label: "the other draft", load });
  }
  return others;
}
