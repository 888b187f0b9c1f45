import type { FigureDescription } from "@/lib/section.ts";
import { REPLICATION_DESIGNS } from "./decision_wizard/designs.ts";
import type { WizardAnswer, WizardQuestion } from "./decision_wizard/questions.ts";
import { describePath, followPath, type WizardPath } from "./decision_wizard/wizard.ts";
import { CONTROL_CLASS, ControlGroup, SmallButton } from "./kit/ControlGroup.tsx";
import { FigureFrame } from "./kit/FigureFrame.tsx";
import { useIsHydrated } from "./kit/use_is_hydrated.ts";
import { usePermalink } from "./kit/use_permalink.ts";

export const about: FigureDescription = {
  title: "Find a design for your data",
  inWords:
    "The figure asks up to five questions about one kind of data. What must never happen? Can each copy enforce this on its own? What should a copy do while it is cut off? Which faults do you have to survive? Can the operation wait for a round trip? At the end, it names a design that fits all answers, how to build it, and how to test it. If the answers contradict each other, no design fits.",
};

/** Figure: a wizard that recommends a way to replicate data, based on the reader's answers. */
export default function DecisionWizard() {
  const [letters, change, isLinkInvalid] = usePermalink<string>({
    id: "figure-decision-wizard",
    initial: "",
    write: (text) => text,
    read: (text) => followPath(text) === undefined ? undefined : text,
  });
  const path = followPath(letters)!;
  const { question, remainingDesigns } = path;
  return (
    <FigureFrame
      id="figure-decision-wizard"
      about={about}
      isLinkInvalid={isLinkInvalid}
      task={describePath(path)}
      isDone={question === undefined && remainingDesigns.length > 0}
    >
      <GivenAnswers path={path} onChange={(index) => change(letters.slice(0, index))} />
      {question !== undefined && (
        <CurrentQuestion
          question={question}
          onAnswer={({ letter }) => change(letters + letter)}
        />
      )}
      {question === undefined && remainingDesigns.length > 0 && (
        <RecommendedDesign design={REPLICATION_DESIGNS[remainingDesigns[0]]} />
      )}
      {letters !== "" && (
        <ControlGroup label="Answers">
          <SmallButton onClick={() => change("")}>Start again</SmallButton>
        </ControlGroup>
      )}
    </FigureFrame>
  );
}

/** The reader's answers. Each is a button that goes back to its question. */
function GivenAnswers(
  { path: { steps }, onChange }: { path: WizardPath; onChange: (index: number) => void },
) {
  const isHydrated = useIsHydrated();
  if (steps.length === 0) return null;
  return (
    <ol aria-label="Your answers" class="mx-4 mt-3 space-y-1 text-sm leading-snug">
      {steps.map(({ question, answer }, index) => (
        <li key={question.text}>
          <button
            type="button"
            disabled={!isHydrated}
            onClick={() => onChange(index)}
            class="w-full rounded py-1 text-left hover:bg-sunken"
          >
            <span class="text-muted">{question.topic}:</span> {answer.text}{" "}
            <span class="text-accent underline underline-offset-2">change</span>
          </button>
        </li>
      ))}
    </ol>
  );
}

function CurrentQuestion({ question, onAnswer }: {
  question: WizardQuestion;
  onAnswer: (answer: WizardAnswer) => void;
}) {
  const isHydrated = useIsHydrated();
  return (
    <div role="group" aria-label={question.text} class="mx-4 my-3">
      <p class="font-serif text-xl leading-snug">{question.text}</p>
      <div class="mt-3 grid gap-2">
        {question.answers.map((answer) => (
          <button
            key={answer.letter}
            type="button"
            disabled={!isHydrated}
            onClick={() => onAnswer(answer)}
            class={`${CONTROL_CLASS} justify-start py-1.5 text-left`}
          >
            {answer.text}
          </button>
        ))}
      </div>
    </div>
  );
}

function RecommendedDesign(
  { design: { implementation, sectionSlug, test } }: {
    design: typeof REPLICATION_DESIGNS[keyof typeof REPLICATION_DESIGNS];
  },
) {
  return (
    <div role="group" aria-label="Result" class="mx-4 mt-3 rounded-xl bg-sunken px-5 py-4">
      <p>
        You can build it with{" "}
        <a href={`/chapter/${sectionSlug}`} class="text-accent underline underline-offset-2">
          {implementation}
        </a>.
      </p>
      <p class="mt-2">To test it: {test}</p>
    </div>
  );
}
