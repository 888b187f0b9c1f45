/** Reads what a task allows: see "What a task allows" in docs/contributing/graders.md. */
import { removeRecipes } from "@/lib/stages/recipes.ts";
import { splitBlocks } from "@/explanations/rules/task_rules.ts";
import { readComments } from "@/server/exercises/parse_stages.ts";
import type { TestProgram } from "../check/grade_programs.ts";

/** The choices of the crossed Raft are in `tests/`, and its tests look after them. */
const CROSSED_PREFIX = "crossed/";

/** Returns the right programs that a README names as users of its permissions. */
export function listUsers(readme: string, programs: readonly TestProgram[]): TestProgram[] {
  const names = readUserNames(readme);
  return programs.filter((program) => isRight(program) && names.includes(nameUser(program)));
}

/** Complains about each permission that names no program, and each name without a program. */
export function checkPermissions(readme: string, programs: readonly TestProgram[]): string[] {
  const known = programs.filter(isRight).map(nameUser);
  const unknown = readUserNames(readme)
    .filter((name) => !known.includes(name) && !name.startsWith(CROSSED_PREFIX));
  const unused = listPermissions(readme).filter((text) => readUserNames(text).length === 0);
  return [
    ...unknown.map((name) => `there is no variant "${name}": correct its name`),
    ...unused.map((text) =>
      `no program uses "${text.trim().slice(0, 60)}": write a variant that uses it to the limit, ` +
      "and name it in <!-- used by: NAME -->"
    ),
  ];
}

/** Returns the items of "What is up to you", and the other paragraphs and items that allow something. */
function listPermissions(readme: string): string[] {
  return removeRecipes(readme).split(/^(?=## )/m).flatMap((section) =>
    section.startsWith("## What is up to you") && /^- /m.test(section)
      ? section.split(/^- /m).slice(1)
      : splitBlocks(section).filter((block) => /\b(you|your \S+) may\b(?! not)/i.test(block))
  );
}

function readUserNames(markdown: string): string[] {
  return readComments(markdown, "used\\s+by", ",");
}

function isRight({ kind }: TestProgram): boolean {
  return kind === "solution" || kind === "variant";
}

/** Returns a name such as `solution`, `by_index` or `python/by_index`. */
function nameUser({ path, slug }: TestProgram): string {
  return path.replace(`solutions/${slug}/`, "").replace(/variants(\/|\.ts: )|\.(ts|py)$/g, "");
}
