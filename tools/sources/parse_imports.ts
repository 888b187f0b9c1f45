import { dirname, join } from "node:path/posix";
import ts from "typescript";

/** An import or re-export of a module. */
export interface FoundImport {
  /** The imported module, such as `@/engine/types.ts`. */
  readonly specifier: string;
  /** The names in braces, as the imported module calls them. */
  readonly names: readonly string[];
  /** True for `import type` and `export type`. */
  readonly isTypeOnly: boolean;
  /** Line number, starting from 1. */
  readonly line: number;
}

export type ImportTarget = { readonly path: string } | { readonly package: string };

/** Lists the imports of a file as they are written, also those of types, which no bundler sees. */
export function parseImports(path: string, source: string): FoundImport[] {
  const file = ts.createSourceFile(path, source, ts.ScriptTarget.Latest);
  const imports: FoundImport[] = [];
  const add = (from: ts.Node | undefined, isTypeOnly = false, list?: ts.Node): void => {
    if (from === undefined || !ts.isStringLiteralLike(from)) return;
    const items = list && (ts.isNamedImports(list) || ts.isNamedExports(list))
      ? [...list.elements]
      : [];
    imports.push({
      specifier: from.text,
      names: items.map(({ propertyName, name }) => (propertyName ?? name).text),
      isTypeOnly,
      line: file.getLineAndCharacterOfPosition(from.end).line + 1,
    });
  };
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node)) {
      add(node.moduleSpecifier, node.importClause?.isTypeOnly, node.importClause?.namedBindings);
    } else if (ts.isExportDeclaration(node)) {
      add(node.moduleSpecifier, node.isTypeOnly, node.exportClause);
    } else if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
      add(node.arguments[0]);
    } else if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) {
      add(node.argument.literal, true);
    } else ts.forEachChild(node, visit);
  };
  visit(file);
  return imports;
}

/**
 * Returns the file or package that a specifier refers to. `packages` are the imports of deno.json.
 */
export function resolveImport(
  path: string,
  specifier: string,
  packages: Readonly<Record<string, string>>,
): ImportTarget {
  const local = Object.hasOwn(packages, specifier) ? packages[specifier] : undefined;
  if (local?.startsWith("./")) return { path: local.slice(2) };
  if (specifier.startsWith("@/")) return { path: specifier.slice(2) };
  if (!specifier.startsWith(".")) return { package: specifier };
  return { path: join(dirname(path), specifier) };
}
