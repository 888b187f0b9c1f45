import { h } from "preact";
import { renderToString } from "preact-render-to-string";
import { FORMER_SECTIONS } from "@/lib/former_sections.ts";
import { anchorOfTask, type StopId } from "@/lib/path.ts";
import type { Section, SectionTags } from "@/server/chapter/sections.ts";

/** Link targets other than sections. */
export interface LinkTargets {
  readonly exercises: readonly string[];
  /** Paths of the games, the tracks' ends, and pages without parameters. */
  readonly pages: readonly string[];
}

/**
 * Returns all broken links, each with its location and a fix. Renders the sections to find them.
 */
export function checkLinks(sections: readonly Section[], targets: LinkTargets): string[] {
  const bySlug = new Map(sections.map((section) => [section.slug, collectIdsAndLinks(section)]));
  return sections.flatMap(({ slug }) => {
    const path = `content/${slug.replaceAll("-", "_")}.mdx`;
    const { links, duplicateIds } = bySlug.get(slug)!;
    const duplicateIdErrors = duplicateIds.map((id) =>
      `${path} has the id ${id} twice: change one`
    );
    const brokenLinks = [...new Set(links)].flatMap((href) => {
      const error = findLinkError(href, { from: slug, bySlug, targets });
      return error === undefined ? [] : [`${path} links to ${href}: ${error}`];
    });
    return [...duplicateIdErrors, ...brokenLinks];
  });
}

/** The ids and links in the HTML of a section. */
interface SectionLinks {
  readonly ids: ReadonlySet<string>;
  /** Ids that occur more than once, so that links to them are ambiguous. */
  readonly duplicateIds: readonly string[];
  readonly links: readonly string[];
}

/** Renders only a task's anchor, which links can lead to. A tag without its attribute has none. */
const renderAnchor = (id?: StopId) => h("div", { id: id && anchorOfTask(id) });
const ANCHOR_TAGS: SectionTags = {
  Exercise: ({ slug }) => renderAnchor(`exercise/${slug}`),
  LearnCommand: () => null,
  Task: ({ id }) => renderAnchor(id),
};

function collectIdsAndLinks({ Content, sources }: Section): SectionLinks {
  const html = renderToString(h(Content, { components: ANCHOR_TAGS }));
  const ids = [...html.matchAll(/\sid="([^"]*)"/g)].map(([, id]) => id);
  const links = [...html.matchAll(/<a\b[^>]*\shref="([^"]*)"/g)].map(([, href]) => href);
  const duplicateIds = new Set(ids.filter((id, index) => ids.indexOf(id) !== index));
  return {
    duplicateIds: [...duplicateIds],
    ids: new Set([...ids, "sources", ...sources.map(({ key }) => `source-${key}`)]),
    links: links.map((href) => href.replaceAll("&amp;", "&")),
  };
}

function findLinkError(
  href: string,
  options: { from: string; bySlug: ReadonlyMap<string, SectionLinks>; targets: LinkTargets },
): string | undefined {
  const { from, bySlug, targets } = options;
  if (/^https:\/\//.test(href)) return URL.canParse(href) ? undefined : "this is not a valid URL";
  const [address, fragment] = href.split("#");
  const [path] = address.split("?");
  const [, folder, slug] = path.match(/^\/(chapter|exercises)\/([^/]+)$/) ?? [];
  if (folder === "exercises") {
    return targets.exercises.includes(slug) ? undefined : "there is no such exercise";
  }
  if (path !== "" && targets.pages.includes(path)) return undefined;
  const target = bySlug.get(path === "" ? from : FORMER_SECTIONS.get(slug)?.slug ?? slug);
  if (target === undefined) return "there is no such page";
  // A figure's state follows its id: "#figure-raft=...".
  const id = decodeURIComponent((fragment ?? "").replace(/=.*$/, ""));
  return fragment === undefined || target.ids.has(id) ? undefined : "there is no such heading";
}
