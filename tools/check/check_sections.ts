import { parse } from "yaml";
import { listFiles } from "@/files/hash_files.ts";
import { listSections } from "@/server/chapter/sections.ts";
import { listStops } from "@/server/path/stops.ts";
import {
  readSharedContent,
  type SharedContent,
} from "@/tools/build/content/read_shared_content.ts";
import { checkFigures } from "./content/check_figures.ts";
import { checkFrontMatter } from "./content/check_front_matter.ts";
import { checkLinks } from "./content/check_links.ts";
import { checkSectionOrder } from "./content/check_section_order.ts";
import { checkSectionText, findMissingFigures } from "./content/check_section_text.ts";
import { checkTasks } from "./content/check_tasks.ts";
import { type ParsedSection, parseSection } from "./content/parse_section.ts";

/** Result of checking the chapter. Each complaint has a location and a fix. */
export interface SectionFindings {
  readonly complaints: readonly string[];
  /** Known gaps, which do not count as errors. */
  readonly notes: readonly string[];
}

/** Files in `content/` that are not sections. */
const SHARED_CONTENT_FILES = [
  "content/course_plan.ts",
  "content/glossary.yaml",
  "content/outline.yaml",
  "content/places.ts",
  "content/sources.yaml",
];

/** Checks the chapter. The chapter must have been built, since the build reports other errors. */
export async function checkSections(exercises: readonly string[]): Promise<SectionFindings> {
  const paths = (await listFiles(".", ["content"])).filter((path) =>
    !SHARED_CONTENT_FILES.includes(path)
  );
  // `/chapter/print` is the page with all sections.
  const misplacedFiles = paths.filter((path) =>
    !/^content\/(?!print\b)[a-z0-9_]+\.mdx$/.test(path)
  );
  const sections: ParsedSection[] = [];
  for (const path of paths.filter((each) => !misplacedFiles.includes(each))) {
    sections.push(parseSection(path, await Deno.readTextFile(path)));
  }
  const slugs = sections.map(({ slug }) => slug);
  const stops = await listStops([]);
  const games = stops.filter(({ kind }) => kind === "break" || kind === "find").map(({ id }) => id);
  const trackEnds = stops.filter(({ kind }) => kind === "finish").map(({ href }) => href);
  const pages = [...await listPages(), ...games.map((id) => `/${id}`), ...trackEnds];
  const complaints = [
    ...misplacedFiles.map((path) =>
      `${path}: this folder is only for sections, with names like vector_clocks.mdx`
    ),
    ...sections.flatMap(({ path, front }) => checkFrontMatter(path, front)),
    ...sections.flatMap(({ path, front }) => checkExerciseNames(path, front.exercises, exercises)),
    ...checkSectionOrder(sections),
    ...sections.flatMap(checkSectionText),
    ...sections.flatMap((section) => checkTasks(section, { games, exercises })),
    ...checkSharedContent(await readSharedContent("."), sections),
    ...await checkOutline(slugs),
    ...await checkFigures(),
    ...checkLinks(await listSections(), { exercises, pages }),
  ];
  return { complaints, notes: sections.flatMap(findMissingFigures) };
}

function checkExerciseNames(
  path: string,
  namedExercises: readonly string[] = [],
  knownExercises: readonly string[],
): string[] {
  return namedExercises.filter((slug) => !knownExercises.includes(slug))
    .map((slug) => `${path} names the exercise ${slug}, which does not exist`);
}

function checkSharedContent(
  { sources, glossary }: SharedContent,
  sections: readonly ParsedSection[],
): string[] {
  const complaints: string[] = [];
  const slugs = sections.map(({ slug }) => slug);
  const usedSources = new Set(sections.flatMap(({ front }) => front.sources ?? []));
  for (const { key, title, authors, where, checked } of sources.values()) {
    const location = `content/sources.yaml: ${key}`;
    if (![title, authors, where].every((text) => typeof text === "string" && text !== "")) {
      complaints.push(`${location}: add authors, title and where`);
    }
    if (!["primary", "secondary", "memory"].includes(checked)) {
      complaints.push(`${location}: checked must be primary, secondary or memory`);
    }
    if (!usedSources.has(key)) complaints.push(`${location}: no section uses it: remove it`);
  }
  for (const { term, see } of glossary) {
    if (!slugs.includes(see)) {
      complaints.push(`content/glossary.yaml: ${term}: there is no section ${see}`);
    }
  }
  return complaints;
}

/** Checks that the chapter contains all ideas of `outline.yaml`, which names a section for each. */
async function checkOutline(slugs: readonly string[]): Promise<string[]> {
  const outline = parse(await Deno.readTextFile("content/outline.yaml")) as Record<string, string>;
  return Object.entries(outline).filter(([, slug]) => !slugs.includes(slug)).map(([idea, slug]) =>
    `content/outline.yaml: ${idea}: content/${slug.replaceAll("-", "_")}.mdx is missing`
  );
}

/** Lists the paths of pages without parameters: `routes/chapter/index.tsx` gives `/chapter`. */
async function listPages(): Promise<string[]> {
  const files = await listFiles(".", ["routes"]);
  return files.filter((path) => path.endsWith(".tsx") && !/[_[(]/.test(path))
    .map((path) => path.replace(/^routes/, "").replace(/(?:\/index)?\.tsx$/, "") || "/");
}
