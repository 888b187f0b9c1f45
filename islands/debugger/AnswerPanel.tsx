import { useEffect, useRef } from "preact/hooks";
import { SentenceText } from "@/components/story/SentenceText.tsx";
import { StepButton } from "@/components/failure/FailureHeadline.tsx";
import type { Link } from "@/debugger/protocol.ts";
import type { StepMention } from "@/engine/types.ts";
import { ANSWER_PANEL, type Panels } from "../trace_viewer/use_panels.ts";
import { NoteText } from "./NoteText.tsx";
import type { Debugger } from "./use_debugger.ts";

interface AnswerPanelProps {
  readonly debug: Debugger;
  readonly source: string;
}

/** The answer to the last question: a chain of recorded facts, and further questions. */
export function AnswerPanel({ debug, source }: AnswerPanelProps) {
  const { question, reply } = debug.inquiries.at(-1)!;
  const answer = reply?.answer;
  const unknown = question.kind === "field" ? "which line changed this value" : "this";
  const fallback = reply === undefined
    ? "Replaying the run…"
    : `The run has no record of ${unknown}.`;
  const panel = useRef<HTMLDivElement>(null);
  // The panel grows with its answer. If the reader is waiting there, bring all of it into view.
  useEffect(() => {
    panel.current!.closest(":focus")?.scrollIntoView({ block: "nearest" });
  }, [reply]);
  const title = answer && <SentenceWithSteps sentence={answer.title} debug={debug} />;
  return (
    <div ref={panel} class="why-answer">
      <header>
        <p role="status">{title ? <b>{title}</b> : reply?.notice ?? fallback}</p>
        {reply?.hasFailed && (
          <button
            type="button"
            class="why-link"
            onClick={() => debug.ask(question)}
          >
            Try again
          </button>
        )}
        {debug.inquiries.length > 1 && (
          <button
            type="button"
            class="why-link"
            aria-label="Back to the previous answer"
            onClick={debug.back}
          >
            Back
          </button>
        )}
      </header>
      {answer && (
        <>
          <Chain debug={debug} source={source} count={answer.links.length} />
          {answer.followUps.map(({ text, question }, index) => (
            <button
              key={index}
              type="button"
              class="why-link"
              onClick={() => debug.ask(question)}
            >
              <SentenceText sentence={text} />
            </button>
          ))}
          <p class="mt-2 text-[0.8125rem] text-muted">
            {reply.notice} These lines record what happened. Your mistake may be elsewhere.
          </p>
        </>
      )}
    </div>
  );
}

function Chain({ debug, source, count }: AnswerPanelProps & { count: number }) {
  const list = useRef<HTMLOListElement>(null);
  const showAll = () => {
    debug.showAllLinks();
    // The button that has the focus disappears.
    list.current!.focus({ preventScroll: true });
  };
  return (
    <>
      <ol ref={list} tabindex={-1} class="why-chain">
        {debug.links.map((link, index) => (
          <Fact key={index} link={link} debug={debug} source={source} />
        ))}
      </ol>
      {debug.links.length < count && (
        <button type="button" class="why-link" onClick={showAll}>Show all {count} facts</button>
      )}
    </>
  );
}

function Fact({ link, debug, source }: AnswerPanelProps & { link: Link }) {
  const { line, step, sentence, note } = link;
  return (
    <li>
      {(line ?? step) !== undefined && (
        <button
          type="button"
          aria-current={link === debug.chosen}
          onClick={() => debug.choose(link)}
        >
          <span>{line === undefined ? `Step ${step}` : `Line ${line}`}</span>
        </button>
      )}
      <div>
        <p>
          <SentenceWithSteps sentence={sentence} link={link} debug={debug} />
        </p>
        {line !== undefined && <code class="why-code">{source.split("\n")[line - 1]?.trim()}</code>}
        {note && <NoteText note={note} step={step!} rounds={[note]} isInAnswer ask={debug.ask} />}
      </div>
    </li>
  );
}

/** A sentence whose steps are buttons. The step of `link` also leads to its line. */
function SentenceWithSteps(
  { sentence, link, debug }: Pick<Link, "sentence"> & { link?: Link; debug: Debugger },
) {
  const onStep = (step: number) => debug.choose(step === link?.step ? link : { step });
  const renderStep = (mention: StepMention) => <StepButton mention={mention} onStep={onStep} />;
  return <SentenceText sentence={sentence} renderStep={renderStep} />;
}

/** Leads from a failure to the answer, where the story between them would hide it. */
export function AnswerShortcut({ debug, panels }: { debug: Debugger; panels: Panels }) {
  const title = debug.inquiries.at(-1)?.reply?.answer?.title;
  if (title === undefined) return null;
  return (
    <button
      type="button"
      class="why-link why-shortcut"
      onClick={() => panels.open(ANSWER_PANEL, "focus")}
    >
      <SentenceText sentence={title} />
    </button>
  );
}
