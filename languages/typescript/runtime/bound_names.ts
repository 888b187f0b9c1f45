import { type AstNode, childrenOf, nameOf, walkSyntax } from "./syntax_tree.ts";

/** Returns the names that a pattern binds: `{ a, b: [c = d] }` binds a and c. */
export function boundNames(pattern: AstNode): string[] {
  return boundIdentifiers(pattern).map(({ name }) => name as string);
}

export function boundIdentifiers(pattern: AstNode): AstNode[] {
  switch (pattern.type) {
    case "Identifier":
      return [pattern];
    case "AssignmentPattern":
      return boundIdentifiers(pattern.left as AstNode);
    case "Property":
      return boundIdentifiers(pattern.value as AstNode);
    case "MemberExpression":
      return [];
    default:
      return childrenOf(pattern).flatMap(boundIdentifiers);
  }
}

/** Returns the names that a declaration introduces. */
export function declaredNames(declaration: AstNode): string[] {
  if (declaration.type === "VariableDeclaration") {
    return (declaration.declarations as AstNode[]).flatMap((each) =>
      boundNames(each.id as AstNode)
    );
  }
  return [nameOf(declaration.id)].filter((name) => name !== undefined);
}

/** Returns every name declared anywhere in a program, in any scope. */
export function allDeclaredNames(program: AstNode): Set<string> {
  const names = new Set<string>();
  const addNames = (pattern: AstNode) => boundNames(pattern).forEach((name) => names.add(name));
  walkSyntax(program, (node) => {
    if (node.type === "VariableDeclarator") addNames(node.id as AstNode);
    else if (node.type === "CatchClause" && node.param !== null) addNames(node.param as AstNode);
    else if (Array.isArray(node.params)) (node.params as AstNode[]).forEach(addNames);
    const ownName = /^(Function|Class)/.test(node.type) ? nameOf(node.id) : undefined;
    if (ownName !== undefined) names.add(ownName);
  });
  return names;
}
