/** The rules of a task that failed checks quote: see "Quoting the task" in docs/writing.md. */
import type { CheckResult } from "@/engine/types.ts";

export interface TaskRule {
  /** Names of the checks that quote it. */
  readonly checks: readonly string[];
  /** One line of Markdown, with no markup but `code` and **bold**. */
  readonly text: string;
  /** True if it is quoted only for runs in which a node restarts. */
  readonly needsRestart: boolean;
}

const QUOTE_COMMENT = /<!--\s*quote( after a restart)?:(.*?)-->/g;
/** Matches an empty line, a heading, or the marker of a list item. */
const BLOCK_START = /\n\s*\n|^#+ .*|^ *(?:[-*+]|\d+\.) /m;

/** Returns a rule for each `quote` comment: its paragraph or list item, up to the comment. */
export function parseTaskRules(readme: string): TaskRule[] {
  // The formatter puts an empty line between a paragraph and a comment below it.
  const blocks = readme.replace(/\s+<!--/g, " <!--").split(BLOCK_START).map((block) =>
    block.replace(/\s+/g, " ")
  );
  return blocks.flatMap((block) =>
    [...block.matchAll(QUOTE_COMMENT)].map((comment) => {
      const [, condition, names] = comment;
      return {
        checks: names.split(",").map((name) => name.trim()),
        text: simplifyMarkup(block.slice(0, comment.index)),
        needsRestart: condition !== undefined,
      };
    })
  );
}

/** Returns the text of the rule that a failed check tests in its run, if the task has one. */
export function chooseTaskRule(
  rules: readonly TaskRule[],
  { counterexample }: Pick<CheckResult, "counterexample">,
): string | undefined {
  // An exception can end the run of any check, and breaks no rule.
  if (counterexample === null || counterexample.exception !== undefined) return undefined;
  const ownRules = rules.filter(({ checks }) => checks.includes(counterexample.check));
  const hasRestart = counterexample.trace.events.some(({ kind }) => kind === "restart");
  const restartRule = hasRestart ? ownRules.find((rule) => rule.needsRestart) : undefined;
  return (restartRule ?? ownRules.find((rule) => !rule.needsRestart))?.text;
}

/** Returns only the rules of some checks, without the names of any others. */
export function selectTaskRules(rules: readonly TaskRule[], names: readonly string[]): TaskRule[] {
  return rules
    .map((rule) => ({ ...rule, checks: rule.checks.filter((name) => names.includes(name)) }))
    .filter(({ checks }) => checks.length > 0);
}

/** Removes comments, and the markup of links and emphasis. Leaves code as it is. */
function simplifyMarkup(markdown: string): string {
  return markdown.replace(/ ?<!--.*?-->/g, "").trim().replace(
    /(`.*?`)|\[([^\]]*)\]\(.*?\)|\b_(.+?)_\b/g,
    (_, code?: string, linked?: string, emphasized?: string) => code ?? linked ?? emphasized!,
  );
}
