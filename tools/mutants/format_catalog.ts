import type { Edit, Mutant, Variant } from "@/engine/exercise_files.ts";
import { HIDDEN_LINE } from "@/server/exercises/hidden_program.ts";

const LINE_WIDTH = 100;

/** A program that is stored as edits. Only a mutant has `fails`. */
export type EditedProgram = Variant & Partial<Mutant>;

/** Returns the text of a `mutants.ts` or `variants.ts` file. */
export function formatCatalog(
  kind: "mutant" | "variant",
  programs: Readonly<Record<string, EditedProgram>>,
): string {
  const type = kind === "mutant" ? "Mutants" : "Variants";
  return `${HIDDEN_LINE}
import type { ${type} } from "@/engine/mod.ts";

export default {
${Object.entries(programs).map(([name, program]) => formatCatalogEntry(name, program)).join("\n")}
} satisfies ${type};
`;
}

/** Formats an entry of `mutants.ts` or `variants.ts`, like `deno fmt` does. */
export function formatCatalogEntry(name: string, { fails, why, of, edits }: EditedProgram): string {
  return [
    `  ${name}: {`,
    ...fails === undefined ? [] : [`    fails: ${formatText(fails)},`],
    ...formatWhy(formatText(why)),
    ...of === undefined ? [] : [`    of: ${formatText(of)},`],
    ...edits.length === 1
      ? formatEdit(edits[0], "    edits: [", "],")
      : ["    edits: [", ...edits.flatMap((edit) => formatEdit(edit, "      ", ",")), "    ],"],
    "  },",
  ].join("\n");
}

function formatWhy(text: string): string[] {
  const line = `    why: ${text},`;
  return line.length <= LINE_WIDTH || text.includes("\n") ? [line] : ["    why:", `      ${text},`];
}

/** Formats an edit, on one line if it fits. */
function formatEdit(edit: Edit, prefix: string, suffix: string): string[] {
  const texts = edit.map(formatText);
  const line = `${prefix}[${texts.join(", ")}]${suffix}`;
  if (line.length <= LINE_WIDTH && !line.includes("\n")) return [line];
  const indent = prefix.match(/^ */)![0];
  return [`${prefix}[`, ...texts.map((text) => `${indent}  ${text},`), `${indent}]${suffix}`];
}

/**
 * Formats a text as a string literal. Code becomes a template literal, which needs few escapes and
 * can contain line breaks.
 */
function formatText(text: string): string {
  return /["\\\n]/.test(text)
    ? `\`${text.replace(/\\|`|\$\{/g, (special) => `\\${special}`)}\``
    : `"${text}"`;
}
