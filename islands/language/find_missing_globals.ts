import type ts from "typescript";
import { advise } from "@/languages/typescript/runtime/advice.ts";
import {
  describeUnknownName,
  KNOWN_GLOBALS,
  MISSING_GLOBALS,
} from "@/languages/typescript/runtime/known_globals.ts";
import type { TypeScript } from "./create_editor_language_service.ts";
import type { ProgramDiagnostic } from "./protocol.ts";

/** Returns whether a global exists when the program runs. */
export function isGlobalAvailable(name: string): boolean {
  return KNOWN_GLOBALS.has(name);
}

/** Returns what to write instead of a name, if it is that of a global that the sandbox lacks. */
export function adviseOnName(name: string, hasContext: boolean): string | undefined {
  const topic = MISSING_GLOBALS.get(name);
  return topic && advise(topic, hasContext);
}

/**
 * Finds `async`, and globals that exist in TypeScript's library but not in the sandbox, such as
 * `Promise`. TypeScript does not report them, so the program would only fail when it runs.
 */
export function findMissingGlobals(
  typescript: TypeScript,
  program: ts.Program,
  { path, hasContext }: { readonly path: string; readonly hasContext: boolean },
): readonly ProgramDiagnostic[] {
  const file = program.getSourceFile(path)!;
  const checker = program.getTypeChecker();
  const found: ProgramDiagnostic[] = [];
  const report = (node: ts.Node, problem: string, advice: string | undefined) => {
    const message = advice === undefined ? problem : `${problem}.\n${advice}`;
    found.push({ from: node.getStart(file), to: node.end, severity: "error", message });
  };
  const visit = (node: ts.Node): void => {
    // Types do not exist at run time.
    if (typescript.isTypeNode(node) || typescript.isImportDeclaration(node)) return;
    const name = getMissingGlobalName(typescript, checker, node);
    if (name !== undefined) report(node, describeUnknownName(name), adviseOnName(name, hasContext));
    else if (node.kind === typescript.SyntaxKind.AsyncKeyword) {
      report(node, "async is not available here", advise("async", hasContext));
    } else node.forEachChild(visit);
  };
  visit(file);
  return found;
}

function getMissingGlobalName(
  typescript: TypeScript,
  checker: ts.TypeChecker,
  node: ts.Node,
): string | undefined {
  if (!typescript.isIdentifier(node) || isGlobalAvailable(node.text)) return undefined;
  const { parent } = node;
  // In `x.Proxy` and `{ Proxy: 1 }`, the name does not refer to the global.
  if ("name" in parent && parent.name === node) return undefined;
  return isDeclaredInLibrary(checker, node) ? node.text : undefined;
}

function isDeclaredInLibrary(checker: ts.TypeChecker, node: ts.Node): boolean {
  const declarations = checker.getSymbolAtLocation(node)?.declarations ?? [];
  return declarations.length > 0 &&
    declarations.every((each) => /^\/(?:lib\.|globals)/.test(each.getSourceFile().fileName));
}
