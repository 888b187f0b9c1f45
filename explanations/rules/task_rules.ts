/** The rules of a task that failed checks quote: see "Quoting the task" in docs/hints.md. */
import { listRecipes, removeRecipes } from "@/lib/stages/recipes.ts";
import type { Failure } from "../hints/choose_hint.ts";

export interface TaskRule {
  /** Names of the checks that quote it. */
  readonly checks: readonly string[];
  /** Names of the public plans that quote it in its stage, whichever check fails. */
  readonly plans?: readonly string[];
  /** The number of the stage that has it, if any. */
  readonly stage?: number;
  /** One line of Markdown, with no markup but `code` and **bold**. */
  readonly text: string;
  /** True if it is quoted only for runs in which a node restarts. */
  readonly needsRestart: boolean;
  /** True if its checks also test other rules, so that it is quoted only in its stage. */
  readonly needsStage?: true;
  /** True if it is part of a recipe, so that it is quoted only once that is open. */
  readonly needsRecipe?: true;
}

const QUOTE_COMMENT = /<!--\s*(quote|quote after a restart|quote in its stage|tested by):(.*?)-->/g;
/** Matches an empty line, a heading, or the marker of a list item. */
const BLOCK_START = /\n\s*\n|^#+ .*|^ *(?:[-*+]|\d+\.) /m;

/** Returns a rule for each quoting comment: its paragraph or list item, up to the comment. */
export function parseTaskRules(readme: string): TaskRule[] {
  return readme.split(/^(?=## )/m).flatMap((section) => {
    const number = /^## Stage (\d+):/.exec(section)?.[1];
    const folded = listRecipes(section).flatMap(({ text }) => parseSection(text))
      .map((rule): TaskRule => ({ ...rule, needsRecipe: true }));
    // An open recipe says more than its goal, so it goes first.
    return [...folded, ...parseSection(removeRecipes(section))]
      .map((rule) => number ? { ...rule, stage: Number(number) } : rule);
  });
}

/** Returns the paragraphs and list items of some Markdown, each as one line with its comments. */
export function splitBlocks(markdown: string): string[] {
  // The formatter puts an empty line between a paragraph and a comment below it.
  return markdown.replace(/\s+<!--/g, " <!--").split(BLOCK_START).map((block) =>
    block.replace(/\s+/g, " ")
  );
}

function parseSection(section: string): TaskRule[] {
  return splitBlocks(section).flatMap((block) =>
    [...block.matchAll(QUOTE_COMMENT)].map((comment) => {
      const [, key, list] = comment;
      const splitAt = (separator: string) => list.split(separator).map((name) => name.trim());
      return {
        ...key === "tested by" ? { checks: [], plans: splitAt(";") } : { checks: splitAt(",") },
        text: simplifyMarkup(block.slice(0, comment.index)).replace(/^\*\*Goal:\*\* /, ""),
        needsRestart: key === "quote after a restart",
        ...key === "quote in its stage" && { needsStage: true as const },
      };
    })
  );
}

/** Returns the text of the rule that a failed check tests in its stage, or else of its only rule. */
export function chooseTaskRule(
  allRules: readonly TaskRule[],
  { counterexample, stage = Infinity, openRecipes = [] }: Omit<Failure, "name" | "message">,
): string | undefined {
  if (counterexample === null) return undefined;
  const { check, plan, trace, exception, isEndless, stall } = counterexample;
  // These can end the run of any check, whatever rule it tests.
  if (exception !== undefined || isEndless || stall?.underlyingCheck) return undefined;
  const rules = allRules.filter((rule) =>
    !rule.needsRecipe || openRecipes.includes(rule.stage ?? 1)
  );
  const hasRestart = trace.events.some(({ kind }) => kind === "restart");
  const own = rules.filter((rule) => rule.checks.includes(check) && (rule.stage ?? 0) <= stage);
  const ownInStage = own.filter((rule) => rule.stage === stage);
  const isOnlyRule = own.length === 1 && !own[0].needsRestart && !own[0].needsStage;
  const rule = rules.find((rule) => rule.stage === stage && rule.plans?.includes(plan)) ??
    ownInStage.find(({ needsRestart }) => hasRestart && needsRestart) ??
    ownInStage.find(({ needsRestart }) => !needsRestart) ?? (isOnlyRule ? own[0] : undefined);
  return rule?.text;
}

/** Returns only the rules of some checks and of public plans, without the names of other checks. */
export function selectTaskRules(rules: readonly TaskRule[], names: readonly string[]): TaskRule[] {
  return rules
    .map((rule) => ({ ...rule, checks: rule.checks.filter((name) => names.includes(name)) }))
    .filter(({ checks, plans }) => checks.length > 0 || plans !== undefined);
}

/** Removes comments, and the markup of links and emphasis. Leaves code as it is. */
function simplifyMarkup(markdown: string): string {
  return markdown.replace(/ ?<!--.*?-->/g, "").trim().replace(
    /(`.*?`)|\[([^\]]*)\]\(.*?\)|\b_(.+?)_\b/g,
    (_, code?: string, linked?: string, emphasized?: string) => code ?? linked ?? emphasized!,
  );
}
