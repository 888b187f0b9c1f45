/** The texts that follow from an exercise's world or description, so that no author keeps them in step. */
import { existsSync } from "node:fs";
import { listRuleDetails } from "@/engine/service/service_checks.ts";
import { isService, type ServiceSuite } from "@/engine/service/service_suite.ts";
import type { Suite } from "@/engine/suite.ts";
import { type LanguageName, LANGUAGES, locateFiles } from "@/languages/languages.ts";
import { formatLimits, hasLimits } from "../check_world.ts";
import { type Api, describeApi, WRITTEN_LINE } from "./describe_api.ts";
import { formatPythonApi } from "./format_python_api.ts";
import { formatTypeScriptApi } from "./format_typescript_api.ts";

const WRITTEN_MARK = "<!-- The command `check` writes everything below this line. -->";
/** The heading and its table, with the blank lines around that. */
const LIMITS = /^## Limits(?:\s+|$(?![^]))(?:\|.*\s*)*/m;
const WRITTEN_SECTION = /^## (?:Limits|Done means)\s/;
const DONE_MEANS = /^## Done means/m;

const API_FORMATS: Readonly<Record<LanguageName, (api: Api) => string>> = {
  typescript: formatTypeScriptApi,
  python: formatPythonApi,
};

/** Returns the new text of each file that differs from a hidden suite, by its path from the root. */
export function deriveFiles(root: string, slug: string, suite: Suite): Map<string, string> {
  const read = (path: string): string | undefined =>
    existsSync(`${root}/${path}`) ? Deno.readTextFileSync(`${root}/${path}`) : undefined;
  const texts = new Map<string, string>();
  const readmePath = `exercises/${slug}/README.md`;
  const readme = read(readmePath);
  if (readme !== undefined) texts.set(readmePath, updateReadme(readme, suite));
  if (isService(suite)) {
    const api = describeApi(suite.service);
    for (const language of LANGUAGES) {
      const path = locateFiles(slug, language).api;
      const isOffered = existsSync(`${root}/exercises/${slug}/${language.subfolder}`);
      // Without that line, the file is the author's own.
      const isOurs = read(path)?.includes(WRITTEN_LINE) ?? true;
      if (isOffered && isOurs) texts.set(path, API_FORMATS[language.name](api));
    }
  }
  // A formatter may have broken the lines elsewhere.
  const squeeze = (text = ""): string => text.replace(/\s+/g, "");
  return new Map([...texts].filter(([path, text]) => squeeze(text) !== squeeze(read(path))));
}

/** Writes "Limits". A service also gets "Done means", unless its author has written that. */
export function updateReadme(readme: string, suite: Suite): string {
  const { world } = suite;
  if (world === undefined) return readme;
  const limits = formatLimits(world);
  // A blank line ends the table, also if text follows the heading directly.
  const replaceTable = (text: string): string => text.replace(LIMITS, () => `${limits}\n\n`);
  if (isService(suite) && (readme.includes(WRITTEN_MARK) || !DONE_MEANS.test(readme))) {
    const [above, below = ""] = readme.split(WRITTEN_MARK);
    // A section that the author has added at the end moves up.
    const added = below.split(/^(?=## )/m).filter((section) => !WRITTEN_SECTION.test(section));
    const task = [above, ...added].map((text) => text.trimEnd()).filter(Boolean).join("\n\n");
    const sections = LIMITS.test(task)
      ? [replaceTable(task).trimEnd(), WRITTEN_MARK]
      : [task, WRITTEN_MARK, limits];
    return [...sections, "## Done means", formatRules(suite)].join("\n\n");
  }
  if (hasLimits(readme, world)) return readme;
  return LIMITS.test(readme)
    ? replaceTable(readme)
    : readme.replace(DONE_MEANS, (heading) => `${limits}\n\n${heading}`);
}

function formatRules({ checks, service }: ServiceSuite): string {
  return checks.map(({ name, promise }) =>
    `- ${[promise, ...listRuleDetails(service, name)].join("\n  ")}<!-- checks: ${name} -->\n`
  ).join("");
}
