import type { ComponentChildren } from "preact";
import { DEFAULT_LANGUAGE, type LanguageName, LANGUAGES } from "@/languages/languages.ts";
import type { MistakeProgram, MistakeTask } from "./mistake_task.ts";

/** Renders a task's program in each of its languages. The stylesheet shows the reader's choice. */
export function ProgramVersions({ task, children: renderProgram }: {
  task: MistakeTask;
  children: (program: MistakeProgram, language: LanguageName) => ComponentChildren;
}) {
  const choicesByLanguage = Map.groupBy(
    LANGUAGES.map(({ name }) => name),
    (name) => task.translations[name] ? name : DEFAULT_LANGUAGE.name,
  );
  return (
    <>
      {[...choicesByLanguage].map(([language, choices]) => (
        <div key={language} data-for-language={choices.join(" ")}>
          {renderProgram(getProgram(task, language), language)}
        </div>
      ))}
    </>
  );
}

export function getProgram(task: MistakeTask, language: LanguageName): MistakeProgram {
  return task.translations[language] ?? task;
}
