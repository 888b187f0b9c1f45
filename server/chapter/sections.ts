import type { FunctionComponent } from "preact";
import { rankInCourse } from "@/content/places.ts";
import { listFolder } from "@/files/hash_files.ts";
import { importFile } from "@/files/import_file.ts";
import { ROOT } from "@/files/root.ts";
import type { Language } from "@/languages/language.ts";
import { DEFAULT_LANGUAGE } from "@/languages/languages.ts";
import type { StopId } from "@/lib/path.ts";
import type { FrontMatter, Heading, Question, Source, Term } from "@/lib/section.ts";

export interface Section extends Omit<FrontMatter, "sources" | "questions"> {
  readonly slug: string;
  readonly Content: FunctionComponent<{ components: SectionTags }>;
  readonly headings: readonly Heading[];
  readonly sources: readonly Source[];
  readonly questions: readonly Question[];
  /** Ids of the glossary terms that occur in the section. */
  readonly terms: readonly string[];
  readonly hasFigure: boolean;
  /** Slugs of the exercises whose editors stand in the text. */
  readonly embeddedExercises: readonly string[];
  /** The games and exercises that stand in the text, in order. */
  readonly tasks: readonly StopId[];
  /** The first of the tasks that close the section. The text to read ends before it. */
  readonly closingTask?: StopId;
}

/** The tags that a page supplies to a section's text, since they depend on the reader. */
export interface SectionTags {
  readonly Exercise: FunctionComponent<{ slug: string }>;
  readonly LearnCommand: FunctionComponent<{ args: string }>;
  readonly Task: FunctionComponent<{ id: StopId }>;
}

const COMPILED_CONTENT_FOLDER = `${ROOT}/_fresh/content`;

let sections: Promise<readonly Section[]> | undefined;
let printedSections: Promise<readonly Section[]> | undefined;

/** Lists the chapter's sections in order, as compiled by the build. */
export function listSections(): Promise<readonly Section[]> {
  return sections ??= loadSections("chapter");
}

/** Returns the sections for printing, with static figures. */
export function listPrintedSections(): Promise<readonly Section[]> {
  return printedSections ??= loadSections("print");
}

let glossary: Promise<readonly Term[]> | undefined;

/** Lists the glossary's terms alphabetically. */
export function listTerms(): Promise<readonly Term[]> {
  return glossary ??= Deno.readTextFile(`${COMPILED_CONTENT_FOLDER}/glossary.json`).then((text) => {
    const terms = JSON.parse(text) as Term[];
    return terms.sort((one, other) => one.term.localeCompare(other.term, "en"));
  });
}

/** Returns the compiled instructions of an exercise, if it has any. */
export async function loadExerciseReadme(
  slug: string,
  { subfolder }: Language,
): Promise<FunctionComponent | undefined> {
  return (await loadExerciseTexts(`${slug}/${subfolder}`, /^readme\.js$/))[0];
}

/** Returns the compiled hints of an exercise, in order. */
export async function loadExerciseHints(
  slug: string,
  { subfolder }: Language = DEFAULT_LANGUAGE,
): Promise<readonly FunctionComponent[]> {
  return await loadExerciseTexts(`${slug}/${subfolder}`, /^hint_\d+\.js$/);
}

type Ordered = Pick<Section, "slug" | "order">;

/** Sorts sections as the course does. Those that a site has added come last, by their `order`. */
export function compareSections(one: Ordered, other: Ordered): number {
  return rankInCourse(`section/${one.slug}`) - rankInCourse(`section/${other.slug}`) ||
    (one.order ?? 0) - (other.order ?? 0) || one.slug.localeCompare(other.slug, "en");
}

async function loadSections(kind: "chapter" | "print"): Promise<readonly Section[]> {
  const loadedSections: Section[] = [];
  for (const name of listModules(`${COMPILED_CONTENT_FOLDER}/${kind}`)) {
    const module = await importFile(`${COMPILED_CONTENT_FOLDER}/${kind}/${name}`) as
      & { default: Section["Content"]; frontMatter: FrontMatter }
      & Pick<Section, "headings" | "sources" | "questions" | "terms" | "hasFigure">
      & Pick<Section, "embeddedExercises" | "tasks" | "closingTask">;
    const { default: Content, frontMatter, ...compiledParts } = module;
    const slug = name.replace(/\.js$/, "").replaceAll("_", "-");
    loadedSections.push({ ...frontMatter, ...compiledParts, slug, Content });
  }
  return loadedSections.sort(compareSections);
}

/** @param path a folder below the compiled exercises, with a slash. */
async function loadExerciseTexts(path: string, pattern: RegExp): Promise<FunctionComponent[]> {
  const folder = `${COMPILED_CONTENT_FOLDER}/exercises/${path}`;
  const names = listModules(folder).filter((name) => pattern.test(name))
    .sort((one, other) => one.localeCompare(other, "en", { numeric: true }));
  return await Promise.all(
    names.map(async (name) =>
      (await importFile(folder + name) as { default: FunctionComponent }).default
    ),
  );
}

function listModules(folder: string): string[] {
  try {
    return listFolder(folder).map(({ name }) => name).filter((name) => name.endsWith(".js"));
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return [];
    throw error;
  }
}
