import { declaredNames } from "./bound_names.ts";
import type { Edits } from "./edits.ts";
import { type AstNode, nameOf } from "./syntax_tree.ts";

const DEFAULT_EXPORT_NAME = "$default$";

/**
 * Removes the keyword `export` from a program.
 *
 * @returns for each exported name, the local name of its value.
 */
export function extractExports(program: AstNode, edits: Edits): Map<string, string> {
  const exports = new Map<string, string>();
  for (const node of program.body as AstNode[]) {
    if (node.type === "ExportDefaultDeclaration") extractDefaultExport(node, edits, exports);
    if (node.type !== "ExportNamedDeclaration") continue;
    const declaration = node.declaration as AstNode | null;
    if (declaration === null) {
      for (const specifier of node.specifiers as AstNode[]) {
        exports.set(nameOf(specifier.exported)!, nameOf(specifier.local)!);
      }
      edits.replace(node.start, node.end, ";");
    } else {
      for (const name of declaredNames(declaration)) exports.set(name, name);
      edits.replace(node.start, declaration.start, "");
    }
  }
  return exports;
}

function extractDefaultExport(node: AstNode, edits: Edits, exports: Map<string, string>): void {
  const declaration = node.declaration as AstNode;
  const isDeclaration = /Declaration$/.test(declaration.type);
  const name = isDeclaration ? nameOf(declaration.id) : undefined;
  exports.set("default", name ?? DEFAULT_EXPORT_NAME);
  edits.replace(
    node.start,
    declaration.start,
    name === undefined ? `const ${DEFAULT_EXPORT_NAME} = ` : "",
  );
  // An unnamed declaration has become an expression, which needs a semicolon.
  if (isDeclaration && name === undefined) edits.wrap(node.start, node.end, "", ";");
}
