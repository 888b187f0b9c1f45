import { compile } from "@mdx-js/mdx";
import remarkGfm from "remark-gfm";
import { highlightCode } from "../highlight_code.ts";
import { addHeadingIds } from "./add_heading_ids.ts";
import { makeTablesAccessible } from "./make_tables_accessible.ts";
import { createElement, createText, type TreeNode, visitNodes } from "./tree.ts";

/** Compiles Markdown from `docs/` to the code of a module, whose default export renders it. */
export async function compileGuide(source: string): Promise<string> {
  const compiled = await compile(source, {
    format: "md",
    jsxImportSource: "preact",
    elementAttributeNameCase: "html",
    remarkPlugins: [remarkGfm],
    rehypePlugins: [
      highlightCode,
      nameLinkedFiles,
      addHeadingIds({ prefix: "", isNested: false }),
      makeTablesAccessible,
    ],
  });
  return String(compiled);
}

/** A rehype plugin that replaces links to files, which the site does not serve, by their paths. */
function nameLinkedFiles() {
  return (tree: TreeNode): void =>
    visitNodes(tree, (node) => {
      const href = String(node.properties?.href);
      if (node.tagName !== "a" || /^(?:#|https?:)/.test(href)) return;
      const path = new URL(href, "file:///docs/").pathname.slice(1);
      const file = createElement("code", {}, [createText(path)]);
      const children = [...node.children!, createText(" ("), file, createText(" in the source)")];
      Object.assign(node, createElement("span", {}, children));
    });
}
