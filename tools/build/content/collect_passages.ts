import { type Passage, toParagraphId } from "@/lib/search/passage.ts";
import { textOf, type TreeNode, visitNodes } from "./tree.ts";

/** Plain text below a heading of a section. */
export interface FoundPassage extends Pick<Passage, "heading" | "text" | "bold" | "questions"> {
  /** The heading's id; empty before the first heading. */
  readonly anchor: string;
}

const BLOCK_TAGS = ["p", "li", "tr", "pre"];
/** The MDX comment with the questions that the text under a heading answers. */
const ANSWERS_PATTERN = /^\/\*\s*answers:([\s\S]*)\*\/$/;

/**
 * A rehype plugin that lists the passages for the search index in the file's data. Must run after
 * headings have got their ids, and before citations get their numbers.
 *
 * @param options addsIds: gives paragraphs the ids to which search results link.
 */
export function collectPassages(options: { addsIds: boolean }) {
  return () => (tree: TreeNode, file: { data: Record<string, unknown> }): void => {
    const passages = [startPassage("", "")];
    visitNodes(tree, (node) => {
      // A result must not show code in a language that the reader has not chosen.
      if (node.properties?.dataForLanguage !== undefined) return "stop";
      if (node.type === "mdxFlowExpression") {
        passages.at(-1)!.questions += node.value?.trim().match(ANSWERS_PATTERN)?.[1] ?? "";
      }
      const name = node.tagName ?? "";
      if (/^h[2-4]$/.test(name)) {
        passages.push(startPassage(String(node.properties?.id), textOf(node)));
        return "stop";
      }
      if (!BLOCK_TAGS.includes(name) || (name === "li" && node.children?.some(isParagraph))) return;
      const { anchor, blocks } = passages.at(-1)!;
      if (options.addsIds && blocks.length > 0) {
        node.properties = { ...node.properties, id: toParagraphId(anchor, blocks.length) };
      }
      blocks.push(node);
      return "stop";
    });
    file.data.passages = passages
      .map(({ blocks, ...rest }) => ({
        ...rest,
        text: blocks.map(toPlainLine).join("\n"),
        bold: blocks.flatMap(listBoldTexts).join(" "),
      }))
      .filter(({ heading, text }) => heading !== "" || text !== "");
  };
}

function startPassage(anchor: string, heading: string) {
  return { anchor, heading, questions: "", blocks: [] as TreeNode[] };
}

/** Gives a text's passages the URL and the title of its page. */
export function placePassages(
  found: readonly FoundPassage[],
  path: string,
  title: string,
): Passage[] {
  return found.map(({ anchor, ...rest }) => ({
    id: anchor === "" ? path : `${path}#${anchor}`,
    title,
    ...rest,
  }));
}

function listBoldTexts(node: TreeNode): string[] {
  return node.tagName === "strong" ? [textOf(node)] : (node.children ?? []).flatMap(listBoldTexts);
}

function isParagraph({ tagName }: TreeNode): boolean {
  return tagName === "p";
}

/** Returns a block's text without citations and authors' comments. */
function toPlainLine(block: TreeNode): string {
  let text = "";
  visitNodes(block, ({ type, tagName, value }) => {
    if (type === "text") text += value;
    if ((tagName === "td" || tagName === "th") && text.trim() !== "") text += " · ";
  });
  return text.replace(/\s*\[@[^\]]*\]/g, "").replace(/\s+/g, " ").trim();
}
