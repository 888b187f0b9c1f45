import { compile } from "@mdx-js/mdx";
import remarkGfm from "remark-gfm";
import type { Passage } from "@/lib/search.ts";
import type { Question, SectionQuestions, Source } from "@/lib/section.ts";
import { highlightCode } from "../highlight_code.ts";
import { addFormerAnchors } from "./add_former_anchors.ts";
import { addHeadingIds } from "./add_heading_ids.ts";
import { linkCitations } from "./link_citations.ts";
import { collectPassages, type FoundPassage, placePassages } from "./collect_passages.ts";
import { slugOf, splitSection } from "./front_matter.ts";
import { listImports, listTags } from "./list_imports.ts";
import { listTasks } from "./list_tasks.ts";
import { linkWithinPage } from "./link_within_page.ts";
import { compileQuestion } from "./compile_question.ts";
import { createMarkdownConverter } from "./markdown.ts";
import { makeTablesAccessible } from "./make_tables_accessible.ts";
import { markTerms } from "./mark_terms.ts";
import { pairCodeBlocks } from "./pair_code_blocks.ts";
import type { SharedContent } from "./read_shared_content.ts";

export interface SectionOptions {
  readonly path: string;
  /** Names of all existing figures. */
  readonly figures: readonly string[];
  readonly shared: SharedContent;
  /** Compiles for the printed page: figures are static, and ids are unique in the whole chapter. */
  readonly isPrinted: boolean;
}

export interface CompiledSection {
  /** JavaScript code of the module. */
  readonly code: string;
  /** Passages for the search index. */
  readonly passages: readonly Passage[];
  /** The section's questions, for use on other pages. */
  readonly reusableQuestions: SectionQuestions;
}

/**
 * Compiles a section to a module with its content and metadata.
 *
 * @throws Error with the location of the mistake and how to fix it.
 */
export async function compileSection(
  text: string,
  options: SectionOptions,
): Promise<CompiledSection> {
  const { path, shared, isPrinted } = options;
  const { front, body, linesBeforeBody } = splitSection(path, text);
  try {
    const slug = slugOf(path);
    const prefix = isPrinted ? `${slug}-` : "";
    const sources = (front.sources ?? []).map((key) => findSource(shared, key));
    const linkPlugins = isPrinted ? [linkWithinPage({ slug })] : [];
    const markdown = createMarkdownConverter({ sources, prefix, plugins: linkPlugins });
    const questions = await Promise.all(
      (front.questions ?? []).map((each) => compileQuestion(each, { section: slug, markdown })),
    );
    const importCode = listImports(body, { ...options, questions }).join(";");
    // The imports take up as many lines as the front matter did, so that line numbers in errors are
    // correct.
    const mdxSource = importCode + "\n".repeat(linesBeforeBody) + body;
    const compiled = await compile(
      { value: mdxSource, path },
      {
        format: "mdx",
        jsxImportSource: "preact",
        elementAttributeNameCase: "html",
        remarkPlugins: [remarkGfm],
        rehypePlugins: [
          pairCodeBlocks,
          highlightCode,
          addHeadingIds({ prefix, isNested: isPrinted }),
          addFormerAnchors({ prefix }),
          collectPassages({ addsIds: !isPrinted }),
          makeTablesAccessible,
          linkCitations({ sources, prefix }),
          ...isPrinted ? linkPlugins : [markTerms(shared.glossary)],
        ],
      },
    );
    const { headings, terms = [], passages } = compiled.data;
    const moduleExports = {
      frontMatter: front,
      sources,
      headings,
      terms,
      questions,
      hasFigure: [...listTags(body)].some((tag) => options.figures.includes(tag)),
      ...listTasks(body),
    };
    return {
      code: String(compiled) + formatExports(moduleExports),
      passages: placePassages(passages as FoundPassage[], `/chapter/${slug}`, front.title ?? slug),
      reusableQuestions: {
        slug,
        title: front.title ?? slug,
        order: front.order ?? 0,
        questions: createReturnQuestions(questions, slug),
      },
    };
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    throw new Error(`${path}: ${message}`, { cause: error });
  }
}

function findSource(shared: SharedContent, key: string): Source {
  const source = shared.sources.get(key);
  if (source === undefined) throw new Error(`the source ${key} is not in content/sources.yaml`);
  return source;
}

function formatExports(values: Record<string, unknown>): string {
  return Object.entries(values)
    .map(([name, value]) => `\nexport const ${name} = ${JSON.stringify(value)};`)
    .join("");
}

/**
 * Returns a section's questions for other pages. Links within the section become links back to it.
 * Leaves out open questions: a second answer would replace the text that the reader wrote.
 */
function createReturnQuestions(questions: readonly Question[], slug: string): Question[] {
  const closedQuestions = questions.filter(({ kind }) => kind !== "open");
  const formatHref = (fragment: string) => JSON.stringify(`href="${fragment}`).slice(1, -1);
  return JSON.parse(
    JSON.stringify(closedQuestions).replaceAll(formatHref("#"), formatHref(`/chapter/${slug}#`)),
  );
}
