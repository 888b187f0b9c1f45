import type { Comment } from "acorn";
import type { Constant, Probe } from "@/languages/probe.ts";
import { Edits } from "../edits.ts";
import type { StrippedProgram } from "../strip_types.ts";
import { type AstNode, walkSyntax } from "../syntax_tree.ts";
import { DIALECT } from "./dialect.ts";
import { listSites, type SyntaxSite } from "./list_sites.ts";
import { ReportPlan } from "./report_plan.ts";
import { createReporter, REPORTER, type Reporter } from "./reporter.ts";
import { resolveNames } from "./resolve_names.ts";

interface ParsedProgram {
  readonly program: AstNode;
  readonly stripped: StrippedProgram;
  readonly comments: readonly Comment[];
}

interface AttachedProbe {
  /** The code to add inside the program, and after it. */
  readonly plan: ReportPlan;
  readonly epilogue: string;
  /** The object that this code calls. */
  readonly reporter: Reporter;
  readonly nodes: readonly AstNode[];
}

/** Gives a probe its outline, and prepares the program's reports. */
export function attachProbe(
  probe: Probe,
  { program, stripped, comments }: ParsedProgram,
): AttachedProbe {
  const parents = new Map<AstNode, AstNode>();
  walkSyntax(program, (node, ancestors) => parents.set(node, ancestors.at(-1)!));
  const listed = listSites({ program, stripped, parents });
  const declarations = resolveNames(program);
  const numbers = new Map(listed.map(({ node, number }) => [node, number]));
  const sites = listed.map(({ node, site }) => {
    const declaration = site.kind === "name" && site.name !== "this" && declarations.get(node);
    return declaration ? { ...site, variable: numbers.get(declaration) } : site;
  });
  const constants = new Map<number, Constant>();
  probe.onOutline({
    code: blankComments(stripped.code, comments),
    sites,
    dialect: DIALECT,
    constants,
  });

  const plan = new ReportPlan(parents, declarations);
  for (const each of listed) if (each.site.parent === undefined) plan.add(each, false);
  const nodes = listed.map(({ node }) => node);
  const epilogue = listed.map((each) => {
    const [root, ...fields] = listLinks(each);
    if (root.site.kind !== "name" || !isTopLevel(declarations.get(root.node), parents)) return "";
    const path = JSON.stringify(fields.map(({ site }) => site.name));
    return `\n;${REPORTER}.constant(${each.number},${root.site.name},${path});`;
  }).join("");
  return { plan, epilogue, reporter: createReporter(probe, { sites, constants }), nodes };
}

/** Returns `a`, `a.b` and `a.b.c` for `a.b.c`. */
function listLinks(each: SyntaxSite): SyntaxSite[] {
  const { site: { kind, name }, children: [object] } = each;
  return kind === "field" && name && object ? [...listLinks(object), each] : [each];
}

function isTopLevel(
  declaration: AstNode | undefined,
  parents: ReadonlyMap<AstNode, AstNode>,
): boolean {
  const parent = declaration && parents.get(declaration);
  if (parent === undefined || declaration!.type.endsWith("Expression")) return false;
  return parent.type === "Program" ||
    (/^(?:Variable|ExportNamed)Decl/.test(parent.type) && isTopLevel(parent, parents));
}

function blankComments(code: string, comments: readonly Comment[]): string {
  const edits = new Edits(code);
  for (const { start, end } of comments) {
    edits.rewrite(start, end, code.slice(start, end).replace(/./g, " "));
  }
  return edits.apply();
}
