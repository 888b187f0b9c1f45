import type { Comment } from "acorn";
import type { Probe } from "@/languages/probe.ts";
import { Edits } from "../edits.ts";
import type { StrippedProgram } from "../strip_types.ts";
import { type AstNode, walkSyntax } from "../syntax_tree.ts";
import { listSites } from "./list_sites.ts";
import { ReportPlan } from "./report_plan.ts";
import { createReporter, type Reporter } from "./reporter.ts";
import { resolveNames } from "./resolve_names.ts";

interface ParsedProgram {
  readonly program: AstNode;
  readonly stripped: StrippedProgram;
  readonly comments: readonly Comment[];
}

/** Gives a probe its outline. Returns the code to add to the program, and the object that it calls. */
export function attachProbe(
  probe: Probe,
  { program, stripped, comments }: ParsedProgram,
): { readonly plan: ReportPlan; readonly reporter: Reporter; readonly nodes: readonly AstNode[] } {
  const parents = new Map<AstNode, AstNode>();
  walkSyntax(program, (node, ancestors) => parents.set(node, ancestors.at(-1)!));
  const listed = listSites({ program, stripped, parents });
  const declarations = resolveNames(program);
  const numbers = new Map(listed.map(({ node, number }) => [node, number]));
  const sites = listed.map(({ node, site }) => {
    const declaration = site.kind === "name" && site.name !== "this" && declarations.get(node);
    return declaration ? { ...site, variable: numbers.get(declaration) } : site;
  });
  probe.onOutline({ code: blankComments(stripped.code, comments), sites });

  const plan = new ReportPlan(parents, declarations);
  for (const each of listed) if (each.site.parent === undefined) plan.add(each, false);
  const nodes = listed.map(({ node }) => node);
  return { plan, reporter: createReporter(probe, sites), nodes };
}

function blankComments(code: string, comments: readonly Comment[]): string {
  const edits = new Edits(code);
  for (const { start, end } of comments) {
    edits.rewrite(start, end, code.slice(start, end).replace(/./g, " "));
  }
  return edits.apply();
}
