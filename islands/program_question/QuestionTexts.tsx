/** The words of a question about a learner's program: its run, its question and its options. */
import { CounterexampleStep } from "@/components/CounterexampleStep.tsx";
import { describeEventFully, type Phrase } from "@/components/describe_event.ts";
import { formatData } from "@/components/format_trace_data.ts";
import { PhraseText } from "@/components/PhraseText.tsx";
import { nameNode } from "@/engine/counterexamples/name_node.ts";
import type { Outcome, ProgramQuestion } from "@/sandbox/questions/question.ts";

interface Props {
  readonly question: ProgramQuestion;
}

const VERBS: Partial<Record<ProgramQuestion["kind"], string>> = {
  send: "send",
  save: "save",
  reply: "answer",
};

export function getTitle({ kind }: ProgramQuestion): string {
  return kind === "point" ? "Point at the line" : kind === "remove" ? "Remove a line" : "Predict";
}

export function QuestionText({ question: { kind, options, answer, run, steps } }: Props) {
  const { promise, statement } = options[answer];
  if (kind === "point") {
    return (
      <>Without one of these lines, this run breaks the promise “{promise}” Which line is it?</>
    );
  }
  if (kind === "remove") {
    return (
      <>
        Which promise breaks in this run without <StatementText statement={statement} end="?" />
      </>
    );
  }
  const { step, node } = run.trace.events[steps.at(-1)! - 1];
  const name = nameNode(run.trace, node!);
  return kind in VERBS
    ? <>What does {name} {VERBS[kind]} in step {step}?</>
    : <>What is the {kind} of {name} after step {step}?</>;
}

export function OptionText(
  { question: { kind, options }, index }: Props & { readonly index: number },
) {
  const { promise, statement, data = [] } = options[index];
  if (kind === "point") return <StatementText statement={statement} />;
  if (kind === "remove") return <>{promise}</>;
  if (data.length === 0) return <>does not {VERBS[kind]}</>;
  const verb = kind in VERBS ? `${VERBS[kind]}s` : "";
  const phrases = data.map(({ name = "", payload }) => ({
    text: `${verb} ${name}`.trim(),
    data: formatData(payload),
  }));
  return <Phrases phrases={phrases} />;
}

/** The steps of the unchanged program that a learner needs for the answer. */
export function RunSoFar({ question: { run: { trace }, steps, start, failure } }: Props) {
  const events = steps.map((step) => trace.events[step - 1]);
  const name = (node: string) => nameNode(trace, node);
  const last = events.at(-1)!;
  const hasTimes = events.some(({ timeMs }) => timeMs > 0);
  return (
    <>
      <p class="mt-2 text-[0.9375rem] text-muted">
        The nodes are {trace.nodes.map(name).join(", ")}. {failure === undefined
          ? `These are the steps that matter to ${name(last.node!)}.`
          : "The unchanged program keeps its promises in this run."}
      </p>
      <details class="mt-1 text-sm">
        <summary class="py-1 text-muted underline underline-offset-4">Fields at the start</summary>
        {start.filter(({ node }) => events.some((event) => event.node === node)).map((state) => (
          <p key={state.node} class="break-words py-1">
            <PhraseText phrase={{ text: name(state.node), data: formatData(state.fields) }} />
          </p>
        ))}
      </details>
      <ol class="mt-2 border-l-2 border-line">
        {events.map((event) => (
          <CounterexampleStep
            key={event.step}
            step={event.step}
            node={event.node && name(event.node)}
            isCulprit={false}
            effects={(failure !== undefined || event !== last) && (
              <p class="text-sm text-muted">
                <Phrases phrases={describeEventFully(event, trace).effects} />
              </p>
            )}
          >
            <PhraseText phrase={describeEventFully(event, trace).action} />
            {hasTimes && (
              <span class="text-sm text-muted">{` at ${Math.round(event.timeMs)}\u00a0ms`}</span>
            )}
          </CounterexampleStep>
        ))}
      </ol>
      {trace.events.length > last.step && (
        <p class="mt-1 pl-5 text-sm text-muted">The run goes on without faults.</p>
      )}
    </>
  );
}

function Phrases({ phrases }: { readonly phrases: readonly Phrase[] }) {
  return (
    <>
      {phrases.map((phrase, index) => (
        <span key={index} class="block break-words">
          <PhraseText phrase={phrase} />
        </span>
      ))}
    </>
  );
}

function StatementText({ statement, end }: Pick<Outcome, "statement"> & { readonly end?: string }) {
  const { line, lastLine, text } = statement!;
  return (
    <>
      {line === lastLine ? `line ${line}` : `lines ${line} to ${lastLine}`}
      {end}
      <code class="block break-words text-[0.86em] font-normal">
        {text.replace(/\s*\n\s*/g, " ")}
      </code>
    </>
  );
}
