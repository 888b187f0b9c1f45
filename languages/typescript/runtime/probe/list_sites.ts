import type { Site } from "@/languages/probe.ts";
import type { StrippedProgram } from "../strip_types.ts";
import { type AstNode, childrenOf, isAstNode, isFunction, nameOf } from "../syntax_tree.ts";
import { classifySyntax, nameKey, nameSyntax } from "./classify_syntax.ts";

/** A site with the syntax from which it comes. */
export interface SyntaxSite {
  readonly number: number;
  readonly site: Site;
  readonly node: AstNode;
  readonly children: SyntaxSite[];
}

/** A parsed program without its types. */
export interface ProgramSyntax {
  readonly program: AstNode;
  readonly stripped: StrippedProgram;
  readonly parents: ReadonlyMap<AstNode, AstNode>;
}

/** The fields of a site that depend on the code around it. */
type Place = Partial<Site>;

export const STATEMENT_KIND = /^(?:if|loop|switch|try|exit|statement)$/;

/** Types of nodes that have no site, and pass their place on to the nodes in a field. */
const CONTAINERS: Readonly<Record<string, string>> = {
  Program: "body",
  BlockStatement: "body",
  StaticBlock: "body",
  LabeledStatement: "body",
  ChainExpression: "expression",
  ExportNamedDeclaration: "declaration",
  ExportDefaultDeclaration: "declaration",
};
const TYPE_WITHOUT_SITE = /^(?:EmptyStatement|Super|PrivateIdentifier)$/;
/** The statement with which Sucrase fills an enum. */
const ENUM_CODE = /^\(function \(([^)]+)\) \{.*\}\)\(\1 \|\| \(\1 = \{\}\)\);$/s;

/** Lists the sites of a program's outline, without their `variable`. */
export function listSites(syntax: ProgramSyntax): readonly SyntaxSite[] {
  const lister = new SiteLister(syntax);
  lister.visit(syntax.program, {});
  return lister.sites;
}

class SiteLister {
  readonly sites: SyntaxSite[] = [];
  readonly #syntax: ProgramSyntax;
  /** For the code that Sucrase has added for a parameter property: that parameter. */
  #origin: AstNode | undefined;

  constructor(syntax: ProgramSyntax) {
    this.#syntax = syntax;
  }

  /** Adds the sites of a node, or of a list of nodes. */
  visit(node: unknown, place: Place): void {
    if (Array.isArray(node)) return node.forEach((each) => this.visit(each, place));
    if (!isAstNode(node) || TYPE_WITHOUT_SITE.test(node.type)) return;
    if (node.type in CONTAINERS) return this.visit(node[CONTAINERS[node.type]], place);
    if (isFunction(node)) return this.#visitFunction(node, place);
    const owner = this.#syntax.parents.get(node)!;
    if (owner.quasi === node) return this.visit(node.expressions, place);
    const { parent, path = [] } = place;
    switch (node.type) {
      case "ClassDeclaration":
      case "ClassExpression":
        this.#visitOnlyFunctions(node.superClass, parent);
        return this.visit((node.body as AstNode).body, { parent, className: this.#findName(node) });
      case "MethodDefinition":
        return this.visit(node.value, place);
      case "PropertyDefinition":
        return this.#visitField(node, place);
      case "CatchClause":
        this.visit(node.param, { parent, role: "target" });
        return this.visit(node.body, place);
      case "SpreadElement":
      case "RestElement":
        return this.visit(node.argument, { ...place, isSpread: true });
      case "ObjectPattern":
        return this.visit(node.properties, place);
      case "ArrayPattern":
        return (node.elements as (AstNode | null)[]).forEach((item, index) =>
          this.visit(item, item?.argument ? place : { ...place, path: [...path, `${index}`] })
        );
      case "AssignmentPattern":
        this.visit(node.left, place);
        return this.#visitOnlyFunctions(node.right, parent);
      case "Property": {
        const key = findKey(node);
        if (owner.type === "ObjectPattern") {
          return this.visit(node.value, { ...place, path: [...path, key ?? "…"] });
        }
        if (node.computed) this.visit(node.key, { parent, role: "key" });
        return this.visit(node.value, { ...place, key });
      }
      case "VariableDeclaration":
        if (owner.left === node) return this.visit((node.declarations as AstNode[])[0].id, place);
        if (owner.init === node) return this.visit(node.declarations, place);
        break;
      case "ExpressionStatement":
        if (ENUM_CODE.test(this.#syntax.stripped.code.slice(node.start, node.end))) return;
        this.#origin = this.#findParameterProperty(node);
        this.#visitParts(node, place);
        this.#origin = undefined;
        return;
    }
    this.#visitParts(node, place);
  }

  #visitParts(node: AstNode, place: Place): void {
    const [kind, roles] = classifySyntax(node);
    const parent = this.#add(node, { ...place, kind, name: nameSyntax(node) });
    for (const [field, role] of Object.entries(roles)) this.visit(node[field], { parent, role });
  }

  #visitFunction(node: AstNode, place: Place): void {
    const owner = this.#syntax.parents.get(node)!;
    const isMethod = owner.type === "MethodDefinition" || (owner.method && !owner.computed);
    const name = this.#findName(node);
    const parent = this.#add(node, { ...place, kind: "function", name }, isMethod ? owner : node);
    (node.params as AstNode[]).forEach((parameter, position) =>
      this.visit(parameter, { parent, role: "parameter", position })
    );
    const body = node.body as AstNode;
    if (!node.expression) return this.visit(body, { parent, role: "body" });
    const exit = this.#add(body, { parent, role: "body", kind: "exit", name: "return" });
    this.visit(body, { parent: exit, role: "value" });
  }

  /** Adds a class's field as the statement `this.name = value`. */
  #visitField(node: AstNode, place: Place): void {
    if (node.computed) return this.#visitOnlyFunctions(node.value, place.parent);
    const key = node.key as AstNode;
    const statement = this.#add(node, { ...place, kind: "statement" });
    const end = node.end - Number(this.#syntax.stripped.code[node.end - 1] === ";");
    const parent = this.#add(node, { parent: statement, role: "value", kind: "assignment", end });
    const field = this.#add(key, { parent, role: "target", kind: "field", name: nameKey(key) });
    this.#add(key, { parent: field, role: "object", kind: "name", name: "this", end: key.start });
    const className = isAstNode(node.value) && isFunction(node.value) ? place.className : undefined;
    this.visit(node.value, { parent, role: "value", className });
  }

  /** Adds the functions in code that has no role in an outline, such as a default value. */
  #visitOnlyFunctions(node: unknown, parent: number | undefined): void {
    if (!isAstNode(node)) return;
    if (isFunction(node)) this.visit(node, { parent });
    else childrenOf(node).forEach((child) => this.#visitOnlyFunctions(child, parent));
  }

  /** Returns the name by which a function or class is called. */
  #findName(node: AstNode): string | undefined {
    const owner = this.#syntax.parents.get(node)!;
    if (owner.value === node) return findKey(owner);
    if (owner.type === "AssignmentExpression") return nameSyntax(owner.left as AstNode);
    return nameOf(owner.type === "VariableDeclarator" ? owner.id : node.id);
  }

  #findParameterProperty(node: AstNode): AstNode | undefined {
    const { parents, stripped } = this.#syntax;
    const code = stripped.code.slice(node.start - 1, node.end);
    const name = /^;this\.(\S+) = \1;?$/.exec(code)?.[1];
    if (name === undefined) return undefined;
    const parameters = parents.get(parents.get(node)!)?.params as AstNode[] | undefined;
    return parameters?.find((each) => nameOf(each.left ?? each) === name);
  }

  #add(node: AstNode, fields: Place & Pick<Site, "kind">, range: AstNode = node): number {
    const { start, end } = (this.#origin ?? range).loc!;
    const { locate } = this.#syntax.stripped;
    const columns = STATEMENT_KIND.test(fields.kind) && {
      column: locate(start.line, start.column).column - 1,
      endColumn: locate(end.line, end.column - 1).column,
    };
    const lines = { line: start.line, endLine: end.line };
    const site = { start: range.start, end: range.end, ...lines, ...columns, ...fields };
    const added: SyntaxSite = { number: this.sites.length, site, node, children: [] };
    this.sites.push(added);
    if (site.parent !== undefined) this.sites[site.parent].children.push(added);
    return added.number;
  }
}

function findKey(member: AstNode): string | undefined {
  return member.computed ? undefined : nameKey(member.key as AstNode);
}
