/** A program's outline as a tree. */
import type { Constant, Dialect, Outline, Role, Site } from "@/languages/probe.ts";

const STATEMENT_KINDS = new Set(["if", "loop", "switch", "try", "exit", "statement"]);
/** Maximum length of code in a sentence or note. */
const QUOTE_LENGTH_MAX = 40;

type BuiltIns = Extract<keyof Dialect, `${string}${"Methods" | "Functions" | "Classes"}`>;

/** A site, with the sites around it and inside it. */
export interface Code extends Omit<Site, "parent"> {
  /** The site's number. Later code has a higher one. */
  readonly id: number;
  readonly parent?: Code;
  readonly children: Code[];
  readonly text: string;
  readonly dialect: Dialect;
  /** Set for a string, and for a name whose value no function assigns. */
  constant?: Constant;
}

/** Returns all sites of a program, by their numbers. */
export function buildTree({ code, sites, dialect, constants }: Outline): Code[] {
  const tree: Code[] = [];
  for (const [id, site] of sites.entries()) {
    const parent: Code | undefined = tree[site.parent ?? -1];
    tree.push({
      ...site,
      id,
      parent,
      dialect,
      children: [],
      text: code.slice(site.start, site.end),
    });
    parent?.children.push(tree[id]);
  }
  const assigned = new Set(
    tree.filter((each) => each.role === "target" && findFunction(each)).map(({ name, variable }) =>
      variable ?? name
    ),
  );
  for (const each of tree) {
    if (each.kind === "literal" && each.name !== undefined) each.constant = { forms: [each.name] };
    else if (!assigned.has(each.variable ?? each.name)) each.constant = constants.get(each.id);
  }
  return tree;
}

export function isStatement({ kind }: Code): boolean {
  return STATEMENT_KINDS.has(kind);
}

export function findChild(code: Code | undefined, role: Role): Code | undefined {
  return code?.children.find((child) => child.role === role);
}

export function listChildren(code: Code, role: Role | undefined): Code[] {
  return code.children.filter((child) => child.role === role);
}

/** Returns a site and all sites around it, the innermost first. */
export function listAround(code: Code | undefined): Code[] {
  const around: Code[] = [];
  for (let each = code; each !== undefined; each = each.parent) around.push(each);
  return around;
}

/** Like `listAround`, but ends inside the site's function. */
export function listAroundInFunction(code: Code): Code[] {
  const owner = findFunction(code);
  return listAround(code).filter(({ id }) => id > (owner?.id ?? -1));
}

export function isInside(code: Code, outer: Code): boolean {
  let each: Code | undefined = code;
  while (each !== undefined && each.id > outer.id) each = each.parent;
  return each === outer;
}

/** Returns the function that contains a site. */
export function findFunction(code: Code): Code | undefined {
  return listAround(code.parent).find(({ kind }) => kind === "function");
}

export function findClassName(code: Code): string | undefined {
  return listAround(code).find(({ className }) => className !== undefined)?.className;
}

/** Returns `a` of the call `a.b()`. */
export function findReceiver(call: Code): Code | undefined {
  return findChild(findChild(call, "callee"), "object");
}

/** Returns the smallest code around a site that can be skipped: a statement, or `b` in `a && b`. */
export function findSkippable(code: Code): Code {
  return listAround(code).find((each) => isStatement(each) || isConditional(each)) ?? code;
}

function isConditional(code: Code): boolean {
  const { role, parent } = code;
  if (parent?.kind === "logic") return parent.children[0] !== code;
  if (parent?.kind === "assignment") {
    return code.dialect.conditionalAssignments.includes(parent.name ?? "");
  }
  const isInComprehension = parent?.kind === "expression" && (role === "value" || role === "test");
  return isInComprehension || role === "then" || role === "else";
}

/** Compares names regardless of a language's style: `set_timer` is `setTimer`. */
export function isSameName(one: string | undefined, other: string): boolean {
  const simplify = (name: string) => name.replace(/[_-]/g, "").toLowerCase();
  return one !== undefined && simplify(one) === simplify(other);
}

export function isSelf(code: Code | undefined): boolean {
  return code?.kind === "name" && code.name === code.dialect.selfName;
}

export function isConstructor(code: Code | undefined): boolean {
  return code !== undefined && code.name === code.dialect.constructorName;
}

/** Returns whether code calls a name that its language lists among some built-ins. */
export function isCallOf(code: Code | undefined, list: BuiltIns): boolean {
  return code?.kind === "call" && code.dialect[list].includes(code.name ?? "");
}

/** Returns the class of data that a call creates, in a language whose messages have classes. */
export function findCreatedClass(call: Code): Constant | undefined {
  const constant = findChild(call, "callee")?.constant;
  return constant?.isClass ? { ...constant, forms: constant.forms.slice(0, 1) } : undefined;
}

/** Returns a site's code on one line, shortened if it is long. */
export function quote(code: Code): string {
  const text = code.text.replace(/(?<=\()\s+/g, "").replace(/\s*\n\s*/g, " ").trim() ||
    (code.name ?? "");
  return text.length <= QUOTE_LENGTH_MAX ? text : `${text.slice(0, QUOTE_LENGTH_MAX - 1)}…`;
}
