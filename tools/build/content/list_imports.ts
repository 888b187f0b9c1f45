import type { Question } from "@/lib/section.ts";

interface Options {
  /** Names of all existing figures. */
  readonly figures: readonly string[];
  readonly questions: readonly Question[];
  readonly isPrinted: boolean;
}

/** Tags that need no import: see `SectionTags`. */
const TAGS_FROM_PAGE = ["Exercise", "LearnCommand", "Task"];

/**
 * Returns the imports for a section's tags: a figure's tag refers to the island of that name,
 * `<Question id="..." />` to a question in the front matter.
 *
 * @throws Error for an unknown tag.
 */
export function listImports(body: string, options: Options): string[] {
  const tags = listTags(body);
  const hasQuestions = tags.delete("Question");
  for (const tag of TAGS_FROM_PAGE) tags.delete(tag);
  for (const tag of tags) {
    if (!options.figures.includes(tag)) {
      throw new Error(`<${tag}> is not a figure: add islands/figures/${tag}.tsx, or correct it`);
    }
  }
  return [
    ...hasQuestions ? importQuestions(listQuestionIds(body), options) : [],
    ...options.isPrinted ? importPrintedFigures([...tags]) : importLazyFigures([...tags]),
  ];
}

function importQuestions(ids: readonly string[], options: Options): string[] {
  const questionsById = Object.fromEntries(
    options.questions.map((each) => [each.key.split("/")[1], each]),
  );
  const missingId = ids.find((id) => questionsById[id] === undefined);
  if (missingId !== undefined) {
    throw new Error(`<Question id="${missingId}" /> is not among its front matter's questions`);
  }
  const file = options.isPrinted
    ? "components/PrintedQuestion.tsx"
    : "server/chapter/LessonQuestion.tsx";
  const questions = JSON.stringify(questionsById);
  return [
    `import QuestionCard from "@/${file}"`,
    `export const Question = ({ id }) => <QuestionCard question={${questions}[id]} />`,
  ];
}

function importLazyFigures(tags: readonly string[]): string[] {
  if (tags.length === 0) return [];
  return [
    `import { lazyIsland } from "@/server/assets/lazy_island.ts"`,
    ...tags.flatMap((tag) => [
      `import island${tag} from "@/islands/figures/${tag}.tsx"`,
      `export const ${tag} = lazyIsland(island${tag}, "islands/figures/${tag}.tsx")`,
    ]),
  ];
}

function importPrintedFigures(tags: readonly string[]): string[] {
  if (tags.length === 0) return [];
  return [
    `import PrintedFigure from "@/components/PrintedFigure.tsx"`,
    ...tags.map((tag) => `import { about as about${tag} } from "@/islands/figures/${tag}.tsx"`),
    ...tags.map((tag) => `export const ${tag} = () => <PrintedFigure {...about${tag}} />`),
  ];
}

/** Returns the names of the tags in a text. */
export function listTags(body: string): Set<string> {
  return new Set([...removeCode(body).matchAll(/<([A-Z]\w*)/g)].map(([, tag]) => tag));
}

/** Returns the ids of the questions in a text, in order. */
export function listQuestionIds(body: string): string[] {
  return [...removeCode(body).matchAll(/<Question\s+id="([^"]*)"/g)].map(([, id]) => id);
}

/** Returns a text without its code blocks and inline code, in which a tag is no tag. */
export function removeCode(body: string): string {
  return body.replace(/^```[\s\S]*?^```/gm, "").replace(/`[^`\n]*`/g, "");
}
