/** The course's own code for an exercise: what learners are given, and what they could copy. */
import { ROOT } from "@/files/root.ts";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { type ExerciseEntry, listEarlierParts } from "@/server/exercises/exercises.ts";
import { readLanguageFiles } from "@/server/exercises/language_files.ts";
import { readHintCode } from "@/server/exercises/read_stages.ts";
import { readSolutions } from "../solutions/read_solutions.ts";
import type { ComparedProgram } from "./compare_programs.ts";

export interface OurProgram extends ComparedProgram {
  /** Such as "our solution". It gives nothing away, unlike the name of a variant. */
  readonly title: string;
  readonly language: LanguageName;
}

/** The TypeScript programs that browsers download, with the exercises that they nearly solve. */
const PUBLIC_PROGRAMS: Readonly<Record<string, readonly string[]>> = {
  "lib/raft_lab/raft_node.ts": ["raft-election", "raft-replication", "raft-persistence"],
  "exercises/raft-kv/raft.ts": ["raft-election", "raft-replication", "raft-persistence"],
  "exercises/judge-election/raft.ts": ["raft-election"],
  "exercises/judge-register/programs.ts": ["quorum-register"],
  "exercises/judge-payments/programs.ts": ["retry-once"],
  "exercises/judge-causality/forum.ts": ["causal-broadcast"],
};

/** Returns the starters, types and hints of an exercise, and of the parts that it continues. */
export async function readGivenCode(
  exercises: readonly ExerciseEntry[],
  exercise: ExerciseEntry,
  language: LanguageName,
): Promise<string[]> {
  const texts: string[] = [];
  for (const { slug } of [exercise, ...listEarlierParts(exercises, exercise)]) {
    const files = await readLanguageFiles(ROOT, slug, language);
    if (files === undefined) continue;
    // A hint may be a method, which TypeScript can only parse inside a class.
    const hints = (await readHintCode(ROOT, slug)).flatMap((code) => [code, `class A {${code}}`]);
    texts.push(files.starter, files.api, ...hints);
  }
  return texts;
}

/** Returns an exercise's solution first, then its variants, later starters and public programs. */
export async function readOurPrograms(
  exercises: readonly ExerciseEntry[],
  { slug }: ExerciseEntry,
  language: LanguageName,
): Promise<OurProgram[]> {
  if (await readLanguageFiles(ROOT, slug, language) === undefined) return [];
  const { solution, variants } = (await readSolutions(slug, getLanguage(language)))!;
  const programs = [
    { title: "our solution", source: solution.source },
    ...variants.map(({ source }) => ({ title: "a variant of our solution", source })),
  ];
  for (const later of exercises) {
    if (!listEarlierParts(exercises, later).some((part) => part.slug === slug)) continue;
    const files = await readLanguageFiles(ROOT, later.slug, language);
    if (files) programs.push({ title: `the starter of “${later.title}”`, source: files.starter });
  }
  for (const [path, slugs] of Object.entries(PUBLIC_PROGRAMS)) {
    if (language !== "typescript" || !slugs.includes(slug)) continue;
    // The wrong programs follow as subclasses, and a copy has no use for them.
    const text = await Deno.readTextFile(`${ROOT}/${path}`);
    const [source] = text.split(/^\/\*\*.*\nexport class \w+ extends /m);
    programs.push({ title: `the public file ${path}`, source });
  }
  return programs.map((each, index) => ({ ...each, language, id: `${slug}-${language}-${index}` }));
}
