import { compile } from "@mdx-js/mdx";
import remarkGfm from "remark-gfm";
import MiniSearch from "minisearch";
import { listFiles, sha256 } from "@/files/hash_files.ts";
import type { BuiltFile } from "@/server/assets/build_manifest.ts";
import { DEFAULT_LANGUAGE, getLanguage } from "@/languages/languages.ts";
import type { Exercise } from "@/engine/exercise_files.ts";
import { removeComments } from "@/explanations/rules/remove_comments.ts";
import { parseTaskRules } from "@/explanations/rules/task_rules.ts";
import { removeRecipes } from "@/lib/stages/recipes.ts";
import { INDEX_OPTIONS, type Passage } from "@/lib/search.ts";
import type { SectionQuestions } from "@/lib/section.ts";
import { compareSections } from "@/server/chapter/sections.ts";
import { isPrivateExercise, listExerciseSlugs } from "@/server/exercises/exercises.ts";
import { listLanguagesOf } from "@/server/exercises/language_files.ts";
import type { BuildStep } from "./build.ts";
import { addHeadingIds } from "./content/add_heading_ids.ts";
import { collectPassages, type FoundPassage, placePassages } from "./content/collect_passages.ts";
import { compileGuide } from "./content/compile_guide.ts";
import { compileSection } from "./content/compile_section.ts";
import { type CompiledTextCache, openCompiledTextCache } from "./content/compiled_texts.ts";
import {
  listPracticePassages,
  PRACTICE_PASSAGE_SOURCES,
} from "./content/list_practice_passages.ts";
import { ENGINE_GUIDE_PATHS, readEngineGuide } from "./content/read_engine_guide.ts";
import { readExerciseTexts } from "./content/read_exercise_texts.ts";
import { readSharedContent, type SharedContent } from "./content/read_shared_content.ts";
import { highlightCode } from "./highlight_code.ts";
import { getContentType, hashBytes } from "./list_outputs.ts";

/** Writes a file below `_fresh/content/`. */
type WriteFile = (path: string, text: string) => Promise<void>;

/**
 * Compiles the chapter and the exercises' texts to modules below `_fresh/content/`.
 *
 * - `content/<slug>.mdx` becomes `chapter/<slug>.js`, and `print/<slug>.js` for the printed page.
 * - `exercises/<slug>/README.md` becomes `exercises/<slug>/readme.js`, and `rules.json` with the
 *   rules that failed checks quote.
 * - `exercises/<slug>/hints.md` becomes `hint_1.js`, `hint_2.js` and so on.
 * - The same texts in another language go to its subfolder, such as `exercises/<slug>/python/`.
 * - The engine's guide in `docs/` becomes `guides/engine.js`.
 * - The glossary becomes `glossary.json`, the search index `/search.json`, and the questions of all
 *   sections `/questions.json`.
 * - The search index lacks private exercises. Each has `exercises/<slug>/passages.json` instead.
 */
export const compileContent: BuildStep = {
  name: "content",
  sources: [
    "content",
    "exercises",
    "explanations/rules",
    "languages",
    "lib",
    "server/chapter",
    "server/exercises",
    ...ENGINE_GUIDE_PATHS,
    ...PRACTICE_PASSAGE_SOURCES,
  ],
  salt: async (root) => (await listFigures(root)).join(),

  async run(root) {
    const write: WriteFile = async (path, text) => {
      const file = `${root}/_fresh/content/${path}`;
      await Deno.mkdir(file.replace(/\/[^/]+$/, ""), { recursive: true });
      await Deno.writeTextFile(file, text);
    };
    const shared = await readSharedContent(root);
    const textCache = await openCompiledTextCache(root);
    await write("glossary.json", JSON.stringify(shared.glossary));
    const guide = await readEngineGuide(root);
    await write(
      "guides/engine.js",
      await textCache.compileOnce([guide, ...ENGINE_GUIDE_PATHS], () => compileGuide(guide)),
    );
    const passages = [
      ...await compileSections(root, shared, textCache, write),
      ...shared.glossary.map(createTermPassage),
      ...await compileExercises(root, await listExerciseSlugs(root), textCache, write),
      ...await listPracticePassages(root),
    ];
    await write("search.json", makeSearchIndex(passages));
    await textCache.deleteUnused();
    return {
      files: {
        "/search.json": await describeFile(root, "_fresh/content/search.json"),
        "/questions.json": await describeFile(root, "_fresh/content/questions.json"),
      },
    };
  },
};

/** Returns the names of the figures that a section can contain. */
async function listFigures(root: string): Promise<string[]> {
  return (await listFiles(root, ["islands/figures"]))
    .flatMap((path) => path.match(/^islands\/figures\/([A-Z]\w*)\.tsx$/)?.[1] ?? []);
}

async function compileSections(
  root: string,
  shared: SharedContent,
  textCache: CompiledTextCache,
  write: WriteFile,
): Promise<Passage[]> {
  const figures = await listFigures(root);
  const sharedHash = await sha256(JSON.stringify([figures, [...shared.sources], shared.glossary]));
  const passages: Passage[] = [];
  const questions: SectionQuestions[] = [];
  const complaints: string[] = [];
  for (const path of await listFiles(root, ["content"])) {
    const [, name] = path.match(/^content\/(.+)\.mdx$/) ?? [];
    if (name === undefined) continue;
    const text = await Deno.readTextFile(`${root}/${path}`);
    const compileVersion = (isPrinted: boolean) =>
      textCache.compileOnce(
        [text, path, isPrinted, sharedHash],
        () => compileSection(text, { path, figures, shared, isPrinted }),
      );
    try {
      const section = await compileVersion(false);
      await write(`chapter/${name}.js`, section.code);
      await write(`print/${name}.js`, (await compileVersion(true)).code);
      passages.push(...section.passages);
      questions.push(section.reusableQuestions);
    } catch (error) {
      // Collect all errors, to report them together.
      complaints.push((error as Error).message);
    }
  }
  if (complaints.length > 0) throw new Error(complaints.join("\n"));
  const numbered = questions.sort(compareSections)
    .map((section, index) => ({ ...section, order: index + 1 }));
  await write("questions.json", JSON.stringify(numbered));
  return passages;
}

function createTermPassage(entry: SharedContent["glossary"][number]): Passage {
  const { id, term, is, also } = entry;
  const text = is.replace(/<[^>]*>/g, "");
  return {
    id: `/glossary#${id}`,
    title: "Glossary",
    heading: term,
    text,
    also,
    see: `/chapter/${entry.see}`,
  };
}

export async function compileExercises(
  root: string,
  slugs: readonly string[],
  textCache: CompiledTextCache,
  write: WriteFile,
): Promise<Passage[]> {
  const passages: Passage[] = [];
  for (const slug of slugs) {
    for (const language of (await listLanguagesOf(root, slug)).map(getLanguage)) {
      const { task, hints } = await readExerciseTexts(root, slug, language);
      const isDefault = language === DEFAULT_LANGUAGE;
      // A page contains the task in all languages, so their headings need different ids.
      const prefix = isDefault ? "" : `${language.name}-`;
      const compileOnce = (markdown: string) => {
        const source = removeComments(markdown);
        return textCache.compileOnce([source, prefix], () => compileText(source, prefix));
      };
      const compileFile = async (name: string, source: string) => {
        const { code } = await compileOnce(source);
        await write(`exercises/${slug}/${language.subfolder}${name}.js`, code);
      };
      for (const [index, hint] of hints.entries()) await compileFile(`hint_${index + 1}`, hint);
      const rules = JSON.stringify(parseTaskRules(task));
      await write(`exercises/${slug}/${language.subfolder}rules.json`, rules);
      if (task === "") continue;
      await compileFile("readme", task);
      if (!isDefault) continue;
      // Hints and recipes are not searchable: learners open them one by one.
      const exercise = await importExercise(root, slug);
      const { title, summary } = exercise;
      const searchable = await compileOnce(`${summary}\n\n${removeRecipes(task)}`);
      const placed = placePassages(searchable.passages, `/exercises/${slug}`, `Exercise: ${title}`);
      if (isPrivateExercise(root, slug, exercise)) {
        await write(`exercises/${slug}/passages.json`, JSON.stringify(placed));
      } else passages.push(...placed);
    }
  }
  return passages;
}

async function importExercise(root: string, slug: string): Promise<Exercise> {
  const path = `${root}/exercises/${slug}/exercise.ts`;
  // With another hash in the URL, Deno imports a changed file again.
  const module = await import(`file://${path}?${await hashBytes(await Deno.readFile(path))}`);
  return module.default as Exercise;
}

async function compileText(
  source: string,
  prefix: string,
): Promise<{ code: string; passages: FoundPassage[] }> {
  const compiled = await compile(source, {
    format: "md",
    jsxImportSource: "preact",
    elementAttributeNameCase: "html",
    remarkPlugins: [remarkGfm],
    rehypePlugins: [
      highlightCode,
      addHeadingIds({ prefix, isNested: false }),
      collectPassages({ addsIds: false }),
    ],
  });
  return { code: String(compiled), passages: compiled.data.passages as FoundPassage[] };
}

async function describeFile(root: string, path: string): Promise<BuiltFile> {
  const hash = await hashBytes(await Deno.readFile(`${root}/${path}`));
  return { path, hash, contentType: getContentType(path), isImmutable: false };
}

/** Returns the search index as JSON. Load it with `MiniSearch.loadJSON` and the same options. */
function makeSearchIndex(passages: readonly Passage[]): string {
  const index = new MiniSearch<Passage>(INDEX_OPTIONS);
  index.addAll(passages);
  return JSON.stringify(index);
}
