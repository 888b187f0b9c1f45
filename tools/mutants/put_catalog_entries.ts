import ts from "typescript";
import { ProgramError } from "@/server/exercises/apply_edits.ts";
import { type EditedProgram, formatCatalog, formatCatalogEntry } from "./format_catalog.ts";

/**
 * Adds programs to the text of a `mutants.ts` or `variants.ts` file, in alphabetical order, or
 * replaces existing ones.
 *
 * @param text undefined if there is no such file yet
 */
export function putCatalogEntries(
  kind: "mutant" | "variant",
  text: string | undefined,
  programs: Readonly<Record<string, EditedProgram>>,
): string {
  if (text === undefined) return formatCatalog(kind, programs);
  return Object.entries(programs).reduce((all, [name, each]) => putEntry(all, name, each), text);
}

function putEntry(text: string, name: string, program: EditedProgram): string {
  const file = ts.createSourceFile("catalog.ts", text, ts.ScriptTarget.Latest);
  const { properties } = findCatalogObject(file);
  const entry = formatCatalogEntry(name, program);
  const nameOf = (property: ts.ObjectLiteralElementLike) => property.name!.getText(file);
  const existingEntry = properties.find((property) => nameOf(property) === name);
  if (existingEntry !== undefined) {
    const textBefore = text.slice(0, existingEntry.getStart(file));
    return textBefore + entry.trim().replace(/,$/, "") + text.slice(existingEntry.end);
  }
  const nextEntry = properties.find((property) => nameOf(property) > name);
  const insertAt = nextEntry?.pos ?? properties.end;
  return `${text.slice(0, insertAt)}\n${entry}${text.slice(insertAt)}`;
}

function findCatalogObject(file: ts.SourceFile): ts.ObjectLiteralExpression {
  const exported = file.statements.find(ts.isExportAssignment);
  let expression = exported?.expression;
  if (expression !== undefined && ts.isSatisfiesExpression(expression)) {
    expression = expression.expression;
  }
  if (expression === undefined || !ts.isObjectLiteralExpression(expression)) {
    throw new ProgramError("mutants.ts and variants.ts must end with: export default {...};");
  }
  return expression;
}
