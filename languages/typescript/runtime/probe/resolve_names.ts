import { boundIdentifiers } from "../bound_names.ts";
import { type AstNode, isFunction, walkSyntax } from "../syntax_tree.ts";

const VAR_SCOPE = /Function|^Program$|^StaticBlock$/;
const BLOCK_SCOPE = /^Program$|Block|^For|^SwitchStatement$/;

/** Maps each use of a variable to the identifier, function or class that first declares it. */
export function resolveNames(program: AstNode): Map<AstNode, AstNode> {
  const scopes = new Map<AstNode, Map<unknown, AstNode>>();
  const declare = (scope: AstNode, pattern: unknown, declaration?: AstNode): void => {
    const names = scopes.get(scope) ?? new Map<unknown, AstNode>();
    scopes.set(scope, names);
    for (const identifier of pattern ? boundIdentifiers(pattern as AstNode) : []) {
      if (!names.has(identifier.name)) names.set(identifier.name, declaration ?? identifier);
    }
  };
  walkSyntax(program, (node, ancestors) => {
    const findScope = (types: RegExp) => ancestors.findLast(({ type }) => types.test(type))!;
    if (isFunction(node)) (node.params as AstNode[]).forEach((each) => declare(node, each));
    if (node.type === "CatchClause") declare(node, node.param);
    if (node.type === "VariableDeclarator") {
      declare(findScope(ancestors.at(-1)!.kind === "var" ? VAR_SCOPE : BLOCK_SCOPE), node.id);
    } else if (node.id) {
      declare(node.type.endsWith("Declaration") ? findScope(BLOCK_SCOPE) : node, node.id, node);
    }
  });
  const declarations = new Map<AstNode, AstNode>();
  walkSyntax(program, (node, ancestors) => {
    if (node.type !== "Identifier") return;
    // The subject of a switch does not see the variables of its cases.
    const scope = ancestors.findLast((each, index) =>
      scopes.get(each)?.has(node.name) && each.discriminant !== (ancestors[index + 1] ?? node)
    );
    if (scope !== undefined) declarations.set(node, scopes.get(scope)!.get(node.name)!);
  });
  return declarations;
}
