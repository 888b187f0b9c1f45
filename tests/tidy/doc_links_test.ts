import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import remarkGfm from "remark-gfm";
import remarkParse from "remark-parse";
import { unified } from "unified";
import { MANUAL_PAGES } from "@/tests/support/manual_pages.ts";

interface MarkdownNode {
  readonly type: string;
  readonly url?: string;
  readonly value?: string;
  readonly children?: readonly MarkdownNode[];
}

const parser = unified().use(remarkParse).use(remarkGfm);
/** The nodes of each text. Parsing a page again for every link to it would take seconds. */
const parsedPages = new Map<string, readonly MarkdownNode[]>();

function parsePage(markdown: string): readonly MarkdownNode[] {
  if (!parsedPages.has(markdown)) parsedPages.set(markdown, listNodes(parser.parse(markdown)));
  return parsedPages.get(markdown)!;
}

function listNodes(node: MarkdownNode): MarkdownNode[] {
  return [node, ...node.children?.flatMap(listNodes) ?? []];
}

/** Returns the anchors that GitHub gives to a page's headings. */
function listAnchors(markdown: string): string[] {
  const headings = parsePage(markdown).filter(({ type }) => type === "heading");
  const names = headings.map((heading) =>
    listNodes(heading).map(({ value = "" }) => value).join("").toLowerCase()
      .replaceAll(/[^\p{L}\p{N}_ -]/gu, "").replaceAll(" ", "-")
  );
  return names.map((name, index) => {
    const earlierCount = names.slice(0, index).filter((other) => other === name).length;
    return earlierCount === 0 ? name : `${name}-${earlierCount}`;
  });
}

/** Returns the links and images of a page that lead to no file, or to no heading. */
function findBrokenLinks(path: string, markdown: string): string[] {
  const urls = parsePage(markdown).flatMap(({ type, url, value }) =>
    url ?? (type === "html" ? value!.match(/(?<=\b(?:src|href)=")[^"]+/g) : undefined) ?? []
  );
  return urls.filter((url) => !URL.canParse(url)).filter((url) => {
    const [file, anchor] = url.split("#");
    if (file === "") return !listAnchors(markdown).includes(anchor);
    const target = join(dirname(path), file);
    if (!existsSync(target)) return true;
    return anchor !== undefined && !listAnchors(Deno.readTextFileSync(target)).includes(anchor);
  });
}

Deno.test("findBrokenLinks() reports missing files, images and headings", () => {
  const markdown = `# The \`check()\` call

[a](#the-check-call) [b](../README.md#license) [c](https://example.org/#x) \`[d](code.md)\`
[e](#the-call) [f](../README.md#licence) [g](SECURITY.md) ![h](gone.png) <img src="gone.gif">`;

  assert.deepEqual(findBrokenLinks("docs/page.md", markdown), [
    "#the-call",
    "../README.md#licence",
    "SECURITY.md",
    "gone.png",
    "gone.gif",
  ]);
});

Deno.test("every code block in the docs ends, so that none swallows the headings after it", () => {
  const countFences = (path: string) => Deno.readTextFileSync(path).match(/^ *```/gm)?.length ?? 0;

  assert.deepEqual(MANUAL_PAGES.filter((path) => countFences(path) % 2 === 1), []);
});

Deno.test("every link in the docs leads to an existing file and heading", () => {
  const brokenLinks = MANUAL_PAGES.flatMap((path) =>
    findBrokenLinks(path, Deno.readTextFileSync(path)).map((url) => `${path}: ${url}`)
  );

  assert.ok(MANUAL_PAGES.includes("docs/hosting.md"));
  assert.deepEqual(brokenLinks, []);
});

Deno.test("the manual's index links to every page of docs/", () => {
  const linked = parsePage(Deno.readTextFileSync("docs/README.md"))
    .flatMap(({ url }) => url === undefined ? [] : join("docs", url));
  const unlisted = MANUAL_PAGES.filter((path) =>
    path.startsWith("docs/") && !linked.includes(path)
  );

  assert.deepEqual(unlisted, ["docs/README.md"]);
});

Deno.test("the manual mentions every task of deno.json", () => {
  const manual = MANUAL_PAGES.map((path) => Deno.readTextFileSync(path)).join("\n");
  const { tasks } = JSON.parse(Deno.readTextFileSync("deno.json"));

  assert.deepEqual(Object.keys(tasks).filter((name) => !manual.includes(`deno task ${name}`)), []);
});
