import { toHeadingId } from "./add_heading_ids.ts";

/** The pages of the engine's guide, in order. Headings must be unique across all of them. */
export const ENGINE_GUIDE_PATHS = ["docs/engine.md", "docs/check.md", "docs/suites.md"];

/**
 * Joins the guide's pages into one document, for the site and the engine's package. Later titles
 * become section headings, and links between the pages become links to anchors.
 */
export async function readEngineGuide(root: string): Promise<string> {
  const pages = await Promise.all(
    ENGINE_GUIDE_PATHS.map((path) => Deno.readTextFile(`${root}/${path}`)),
  );
  const guide = pages.map((page, index) => index === 0 ? page : `#${page}`).join("\n");
  return guide.replaceAll(/\]\((\w+\.md)(?:#([\w-]+))?\)/g, (link, file, anchor) => {
    const index = ENGINE_GUIDE_PATHS.indexOf(`docs/${file}`);
    return index === -1 ? link : `](#${anchor ?? toHeadingId(pages[index].split("\n")[0])})`;
  });
}
