import { useEffect, useState } from "preact/hooks";
import type { LanguageName } from "@/languages/languages.ts";
import { nameDraft } from "@/lib/draft_name.ts";
import { getLearnerStorage } from "../owner/get_learner_storage.ts";
import type { ProgramEditor } from "./use_program.ts";
import type { ProgramFiles } from "./use_work_in_language.ts";

/** How the program in the editor relates to the learner's pass of the earlier part. */
type CarryState = "empty" | "untouched" | "from starter" | "in progress";

export interface Carry {
  /** Undefined until the draft has been read. */
  readonly state: CarryState | undefined;
  /** Must be called when the program changes. */
  handleChange(): void;
  /** Remembers that the learner prefers a program that comes from the starter. */
  keepDraft(): void;
}

/** Follows the program in the editor. Call it after `useProgram`, which reads the draft. */
export function useCarry({ slug, language, files, program }: {
  readonly slug: string;
  readonly language: LanguageName;
  readonly files: ProgramFiles | undefined;
  readonly program: Pick<ProgramEditor, "read">;
}): Carry {
  const [states, setStates] = useState<Partial<Record<LanguageName, CarryState>>>({});
  const key = `truthlab:kept-draft:${nameDraft(slug, language)}`;
  const handleChange = () => {
    if (files === undefined) return;
    const found = findCarryState(program.read(), files);
    const state = found === "from starter" && isKept(key) ? "in progress" : found;
    setStates((all) => all[language] === state ? all : { ...all, [language]: state });
  };
  useEffect(handleChange, [files]);
  return {
    state: states[language],
    handleChange,
    keepDraft() {
      keep(key);
      handleChange();
    },
  };
}

function findCarryState(source: string, { starter, beginning }: ProgramFiles): CarryState {
  if (source.trim() === "") return "empty";
  if (beginning.kind !== "pass") return "in progress";
  if (source === beginning.source) return "untouched";
  const isLikeStarter =
    countDifferentLines(source, starter) < countDifferentLines(source, beginning.source);
  return isLikeStarter ? "from starter" : "in progress";
}

function countDifferentLines(one: string, other: string): number {
  const [lines, otherLines] = [one, other].map((text) => new Set(text.split(/\s*\n\s*/)));
  const sharedCount = [...lines].filter((line) => otherLines.has(line)).length;
  return lines.size + otherLines.size - 2 * sharedCount;
}

/** Choices that the browser has refused to store. They last until the page is closed. */
const unsavedKeys = new Set<string>();

function keep(key: string): void {
  try {
    getLearnerStorage().setItem(key, "true");
  } catch {
    unsavedKeys.add(key);
  }
}

function isKept(key: string): boolean {
  try {
    return unsavedKeys.has(key) || getLearnerStorage().getItem(key) !== null;
  } catch {
    return false;
  }
}
