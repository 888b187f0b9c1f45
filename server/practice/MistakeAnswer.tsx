import type { ComponentChildren } from "preact";
import { ButtonLink } from "@/components/Button.tsx";
import { LineDiff } from "@/components/LineDiff.tsx";
import MistakeRun from "@/islands/MistakeRun.tsx";
import PredictionVerdict from "@/islands/PredictionVerdict.tsx";
import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import { ProgramVersions } from "./ProgramVersions.tsx";
import type { MistakeGroup, MistakeTask } from "./mistake_task.ts";

/** Explains the mistake, shows the correct lines, and runs the program until it fails. */
export function MistakeAnswer({ group, task, predictedProperty, isFound, nextPath, children }: {
  group: MistakeGroup;
  task: MistakeTask;
  /** Name of the property that the learner expected to break; "" if unknown. */
  predictedProperty: string;
  /** False if the learner asked for the answer. */
  isFound: boolean;
  /** Path of the next task. */
  nextPath: string | undefined;
  /** The way on. */
  children: ComponentChildren;
}) {
  const { slug, properties } = group;
  const sources = Object.entries({ [DEFAULT_LANGUAGE.name]: task, ...task.translations })
    .map(([language, program]) => [language, program?.source]);
  const program = { slug, sources: Object.fromEntries(sources) };
  const predicted = properties.find(({ name }) => name === predictedProperty);
  // With a prediction, the right line is only half of the answer.
  const foundTitle = predicted === undefined
    ? "You found the mistake"
    : "You found the right place";
  return (
    <section id="answer">
      {predicted !== undefined && <PredictionVerdict program={program} predicted={predicted} />}
      <h2 class="text-xl font-semibold tracking-tight">
        {isFound ? foundTitle : "The mistake"}
      </h2>
      <p class="mb-5 mt-3 max-w-[64ch] font-serif text-lg leading-relaxed">{task.why}</p>
      <ProgramVersions task={task}>
        {({ source, corrected }) => (
          <LineDiff
            before={source}
            after={corrected}
            label="From the wrong program to the correct one"
          />
        )}
      </ProgramVersions>
      <p class="mt-6">{children}</p>
      <h2 class="mb-3 mt-10 text-xl font-semibold tracking-tight">What goes wrong</h2>
      <MistakeRun program={program} predictedName={predicted?.name} />
      <p class="mt-8 flex flex-wrap gap-3">
        {nextPath !== undefined && (
          <ButtonLink href={nextPath} kind="secondary">Another mistake</ButtonLink>
        )}
        <ButtonLink href="/find" kind="secondary">All programs</ButtonLink>
      </p>
    </section>
  );
}
