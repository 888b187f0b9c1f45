import type { Heading } from "@/lib/section.ts";
import { createElement, textOf, type TreeNode, visitNodes } from "./tree.ts";

/**
 * A rehype plugin that gives every heading an id, derived from its text, and a link to itself, so
 * that readers can copy its URL. Lists the headings in the file's data.
 *
 * @param options isNested: lowers each heading by one level, for texts below a heading of the page.
 */
export function addHeadingIds(options: { prefix: string; isNested: boolean }) {
  return () => (tree: TreeNode, file: { data: Record<string, unknown> }): void => {
    const headings: Heading[] = [];
    const usedIds = new Set<string>();
    visitNodes(tree, (node) => {
      if (!/^h[2-4]$/.test(node.tagName ?? "")) return;
      const headingText = textOf(node);
      let id = toHeadingId(headingText);
      while (usedIds.has(id)) id += "-";
      usedIds.add(id);
      id = options.prefix + id;
      node.properties = { ...node.properties, id };
      const link = { className: ["heading-link"], href: `#${id}` };
      node.children = [createElement("a", link, node.children ?? [])];
      headings.push({ id, text: headingText, level: Number(node.tagName!.slice(1)) });
      if (options.isNested) node.tagName = `h${Number(node.tagName!.slice(1)) + 1}`;
    });
    file.data.headings = headings;
  };
}

export function toHeadingId(headingText: string): string {
  return (headingText.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ["section"]).join("-");
}
