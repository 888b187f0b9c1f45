import { removeRecipes } from "@/lib/stages/recipes.ts";
import type { Stage } from "@/lib/stages/stage.ts";

/** A stage with its part of the README. */
export interface WrittenStage extends Stage {
  /** The number in the heading. */
  readonly number: number;
  /** Markdown, without heading, recipe and comments. */
  readonly text: string;
}

/** Matches the text of a stage's heading, and captures its number and its title. */
export const STAGE_HEADING = /^Stage (\d+): (.+)$/;

/** Returns the stages that a README declares, if any: see "Stages" in docs/hints.md. */
export function parseStages(readme: string): WrittenStage[] {
  // Headings alone declare nothing: an author may have used the word for parts of a plain task.
  if (!/<!--\s*(minutes|watch):/.test(readme)) return [];
  return readme.split(/^## /m).slice(1).flatMap((part) => {
    const [heading, ...lines] = part.split(/\r?\n/);
    const [, number, title] = heading.trim().match(STAGE_HEADING) ?? [];
    if (title === undefined) return [];
    const body = lines.join("\n");
    const [plan = "", ...about] = readComments(body, "watch", ";");
    return [{
      number: Number(number),
      title,
      minutes: Number(readComments(body, "minutes", ",")[0] ?? 0),
      checks: listNamedChecks(body),
      plans: readComments(body, "(?:runs|tested\\s+by)", ";"),
      needsWholeScripts: readComments(body, "scripts", ",").includes("whole"),
      demo: { plan, about: about.join("; ") },
      knownAs: readKnownAs(body),
      text: removeRecipes(body).replace(/\s*<!--.*?-->/gs, "").trim(),
    }];
  });
}

/** Returns the sentences of the comments `<!-- known as: ... -->` outside of all stages. */
export function readKnownAs(markdown: string): string | undefined {
  const parts = markdown.split(/^(?=## )/m).filter((part) => !/^## Stage \d+:/.test(part));
  const texts = readComments(parts.join(""), "known\\s+as").filter((text) => text !== "");
  const endSentence = (text: string) => /[.!?:][*_`"”)]*$/.test(text) ? text : `${text}.`;
  return [...texts.slice(0, -1).map(endSentence), ...texts.slice(-1)].join(" ") || undefined;
}

/** Returns the names in comments such as `<!-- checks: charged, confirmed -->`. */
export function listNamedChecks(markdown: string): string[] {
  return readComments(markdown, "checks", ",");
}

/** Returns the items of all comments of the form `<!-- key: item, item -->`, or their texts. */
export function readComments(markdown: string, key: string, separator?: string): string[] {
  return [...markdown.matchAll(new RegExp(`<!--\\s*${key}:(.*?)-->`, "gs"))]
    .flatMap(([, items]) => separator === undefined ? items : items.split(separator))
    .map((item) => item.replace(/\s+/g, " ").trim());
}
