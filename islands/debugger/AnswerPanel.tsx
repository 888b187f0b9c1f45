import { SentenceText } from "@/components/story/SentenceText.tsx";
import { StepButton } from "@/components/failure/FailureHeadline.tsx";
import type { Link } from "@/debugger/protocol.ts";
import type { StepMention } from "@/engine/types.ts";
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
  const fallback = reply === undefined ? "Replaying the run…" : "The run has no record of this.";
  return (
    <div class="why-answer">
      <header>
        <p role="status">
          {answer
            ? (
              <strong>
                <SentenceText sentence={answer.title} />
              </strong>
            )
            : reply?.notice ?? fallback}
        </p>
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
          <ol class="why-chain">
            {answer.links.map((link, index) => (
              <Fact key={index} link={link} debug={debug} source={source} />
            ))}
          </ol>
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

function Fact({ link, debug, source }: AnswerPanelProps & { link: Link }) {
  const { line, step, sentence, note } = link;
  const renderStep = (mention: StepMention) => (
    <StepButton
      mention={mention}
      onStep={(to) => debug.choose(to === step ? link : { step: to })}
    />
  );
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
          <SentenceText sentence={sentence} renderStep={renderStep} />
        </p>
        {line !== undefined && <code class="why-code">{source.split("\n")[line - 1]?.trim()}</code>}
        {note && <NoteText note={note} step={step!} rounds={[note]} isInAnswer ask={debug.ask} />}
      </div>
    </li>
  );
}
