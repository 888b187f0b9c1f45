import { listPlans } from "@/engine/check_plans.ts";
import { joinNames, nameAnyOf } from "@/engine/counterexamples/name_node.ts";
import {
  type ChoiceValues,
  CLOCK_DRIFT_MAX,
  type DeclaredWorld,
  type Fault,
  type NumberValues,
  OUTAGE_MS_MAX,
  type TextValues,
} from "@/engine/declared_world.ts";
import type { Suite } from "@/engine/suite.ts";
import { parseTaskRules } from "@/explanations/rules/task_rules.ts";
import { formatCount } from "@/lib/format_count.ts";
import { listNamedChecks } from "@/server/exercises/parse_stages.ts";

/**
 * Checks that an exercise's README agrees with its hidden checks, and that these have random runs. An
 * exercise that declares no world needs neither.
 */
export function checkWorld(readme: string, examples: Suite, grader: Suite): string[] {
  const { slug, world } = grader;
  if (examples.world !== world) {
    return [`exercises/${slug}/examples.ts: give its suite the same \`world\` as the grader's`];
  }
  if (world === undefined) return [];
  const hasSwarm = listPlans(grader.checks).some(({ kind }) => kind === "swarm");
  return [
    ...hasSwarm ? [] : [`graders/${slug}: no check has a swarm: add one with \`planSwarm\``],
    ...checkRules(readme, examples, grader).map((complaint) =>
      `exercises/${slug}/README.md: ${complaint}`
    ),
  ];
}

/** Returns whether a README has the table of a world's limits, with any padding. */
export function hasLimits(readme: string, world: DeclaredWorld): boolean {
  const removePadding = (text: string): string => text.replace(/-{3,}|[ \r]+/g, "");
  return removePadding(readme).includes(removePadding(`${formatLimits(world)}\n\n`));
}

function checkRules(readme: string, examples: Suite, grader: Suite): string[] {
  const named = listNamedChecks(readme);
  const quoting = parseTaskRules(readme).flatMap(({ checks }) => checks);
  // Submit adds the checks that only Run has. Those are examples of the rules, and need no link.
  const names = grader.checks.filter((check) =>
    !listPlans([check]).every(({ isPublic }) => isPublic)
  )
    .map(({ name }) => name);
  const knownNames = [...names, ...examples.checks.map(({ name }) => name)];
  const rules = readme.split("## Done means")[1]?.split(/^- /m).slice(1) ?? [];
  return [
    ...names.filter((name) => !named.includes(name)).map((name) =>
      `no rule has the check ${name}: write <!-- checks: ${name} --> after the rule that it checks`
    ),
    ...[...named, ...quoting].filter((name) => !knownNames.includes(name)).map((name) =>
      `there is no hidden check "${name}": choose one of ${names.join(", ")}`
    ),
    ...rules.filter((rule) => listNamedChecks(rule).length === 0).map((rule) =>
      `"${rule.split("\n")[0]}" has no check: name it after the rule, in <!-- checks: NAME -->`
    ),
  ];
}

/** Formats a world as the section "Limits" of a README. */
export function formatLimits(world: DeclaredWorld): string {
  const { nodes, commands, values = {}, deadlines = {} } = world;
  const nodeCounts = nodes.min === nodes.max ? `${nodes.max}` : `${nodes.min} to ${nodes.max}`;
  const rows = [
    ["nodes", nodeCounts + (nodes.hasSparseIds ? ", with ids such as `n1`, `n11` and `n100`" : "")],
    ...describeFaults(world),
    ...commands === undefined ? [] : [[commands.what, describeCommands(commands)]],
    ...Object.values(values).map((each) => [each.what, describeValues(each)]),
    ...Object.values(deadlines).map(({ what, ms }) => [what, formatDuration(ms)]),
  ];
  const [head, ...body] = [["what", "in the tests"], ...rows]
    .map((cells) => cells.map((cell) => cell.replaceAll("|", "\\|")));
  const widths = head.map((_, column) =>
    Math.max(...[head, ...body].map((cells) => cells[column].length))
  );
  const lines = [head, widths.map((width) => "-".repeat(width)), ...body]
    .map((cells) => `| ${cells.map((cell, column) => cell.padEnd(widths[column])).join(" | ")} |`);
  return `## Limits\n\n${lines.join("\n")}`;
}

function describeFaults(world: DeclaredWorld): string[][] {
  const { faults, outageMsMax = OUTAGE_MS_MAX, lostNodes } = world;
  const describe = (words: Partial<Record<Fault, string>>): string[] =>
    Object.entries(words).flatMap(([fault, text]) => faults.includes(fault as Fault) ? [text] : []);
  const messages = describe({ loss: "lost", duplication: "duplicated", delay: "delayed" });
  const outages = describe({
    partition: "is cut off",
    pause: "pauses",
    crash: faults.includes("torn crash") ? "crashes (even inside a handler)" : "crashes",
    "power failure": "loses power",
  });
  const clocks = describe({
    "clock drift": `drift by up to ${100 * CLOCK_DRIFT_MAX}%`,
    "clock jump": "jump",
  });
  const outageText = `${nameAnyOf(outages)}, for up to ${formatDuration(outageMsMax)}`;
  return [
    ["messages", messages.length > 0 ? `may be ${nameAnyOf(messages)}` : "arrive in time"],
    ...outages.length > 0 ? [["a node", outageText]] : [],
    ...lostNodes === undefined ? [] : [["nodes that stop for good", lostNodes]],
    ...outages.length === 0 && lostNodes === undefined ? [["a node", "never stops"]] : [],
    ...clocks.length > 0 ? [["clocks", joinNames(clocks)]] : [],
  ];
}

function describeCommands(
  { countMax, backlogMax }: NonNullable<DeclaredWorld["commands"]>,
): string {
  const backlog = backlogMax === undefined ? "" : `, and up to ${backlogMax} open at once`;
  return `up to ${formatCount(countMax)} in a run${backlog}`;
}

function describeValues(values: NumberValues | TextValues | ChoiceValues): string {
  if ("choices" in values) return nameAnyOf(values.choices.map(formatCode));
  if ("min" in values) return `${formatCount(values.min)} to ${formatCount(values.max)}`;
  const { stem, isUnique, unusual = [] } = values;
  const examples = [`${stem}1`, `${stem}10`, ...unusual.slice(0, 2)].map(formatCode);
  return `${isUnique ? "unique texts" : "texts"} such as ${joinNames(examples)}`;
}

function formatCode(value: unknown): string {
  return `\`${JSON.stringify(value)}\``;
}

function formatDuration(ms: number): string {
  if (ms >= 120_000 && ms % 60_000 === 0) return `${ms / 60_000} minutes`;
  if (ms === 1_000) return "1 second";
  return ms % 1_000 === 0 ? `${ms / 1_000} seconds` : `${formatCount(ms)} ms`;
}
