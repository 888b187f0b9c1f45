import type { Role } from "@/languages/probe.ts";
import type { Edits } from "../edits.ts";
import { type AstNode, hasOptionalChaining, isFunction } from "../syntax_tree.ts";
import { DIALECT } from "./dialect.ts";
import { FRAME, REPORTER } from "./reporter.ts";
import { type ProgramSyntax, STATEMENT_KIND, type SyntaxSite } from "./list_sites.ts";

type Wrapping = Parameters<Edits["wrap"]>;

/**
 * Plans the code that reports to a `Frame`. It only surrounds the program's own code, so lines and
 * the order of evaluation stay the same.
 */
export class ReportPlan {
  /** For each node: the code to put around it, from the outside in. */
  readonly #wrappings = new Map<AstNode, Wrapping[]>();
  /** Nodes whose value the frame holds for a later report, each with the site of that report. */
  readonly #held = new Map<AstNode, number>();
  /** Private names in patterns, which `Frame.watch` assigns in their place. */
  readonly #watchedNames = new Set<AstNode>();
  readonly #parents: ProgramSyntax["parents"];
  readonly #declarations: ReadonlyMap<AstNode, AstNode>;

  constructor(parents: ProgramSyntax["parents"], declarations: ReadonlyMap<AstNode, AstNode>) {
    this.#parents = parents;
    this.#declarations = declarations;
  }

  /** Plans the reports of a site and the sites in it. Code outside of any frame reports nothing. */
  add(each: SyntaxSite, hasFrame: boolean): void {
    const { node, site } = each;
    if (node.type === "PropertyDefinition" && (hasFrame || !node.static)) {
      return this.#addField(each);
    }
    if (site.kind === "function") this.#addFunction(each);
    else if (hasFrame && STATEMENT_KIND.test(site.kind)) this.#addStatement(each);
    else if (hasFrame && site.kind !== "case") this.#addExpression(each);
    for (const child of each.children) this.add(child, hasFrame || site.kind === "function");
  }

  /** Makes the edits for a node. They nest with the meter's if both follow the same walk. */
  apply(node: AstNode, edits: Edits): void {
    for (const wrapping of this.#wrappings.get(node) ?? []) edits.wrap(...wrapping);
    const site = this.#held.get(node);
    if (site !== undefined) edits.wrap(node.start, node.end, ` ${FRAME}.hold(${site},(`, "))");
    if (this.#watchedNames.has(node)) edits.replace(node.start, node.end, "value");
  }

  #addFunction(each: SyntaxSite): void {
    const body = each.node.body as AstNode;
    const start = `${FRAME}.enter(),${this.#writeTargets(each, "parameter")}`;
    if (each.node.expression) {
      return this.#wrap(body, `${REPORTER}.open(${each.number}).run(${FRAME}=>(${start},`, "))");
    }
    this.#wrapContents(
      body,
      `const ${FRAME}=${REPORTER}.open(${each.number});${start};try{`,
      `}finally{${FRAME}.leave()}`,
    );
  }

  #addField({ number, node, children: [assignment] }: SyntaxSite): void {
    const [target, ...values] = assignment.children;
    const before = `${REPORTER}.open().run(${FRAME}=>(${FRAME}.statement(${number}),` +
      `${REPORTER}.values[${target.children[0].number}](this),${FRAME}.write(${target.number},(`;
    const value = node.value as AstNode | null;
    // The next member could otherwise continue the added call.
    this.#wrap(node, "", ";");
    if (value === null) return this.#wrap(target.node, "", `=${before}void 0))))`);
    this.#wrap(value, before, "))))");
    this.#keepName(value, target);
    for (const each of values) this.add(each, true);
  }

  #addStatement(each: SyntaxSite): void {
    const { number, node } = each;
    const report = `${FRAME}.statement(${number})`;
    if (isFunction(this.#parents.get(node)!)) return this.#wrap(node, `(${report},`, ")");
    // A label must stay directly before its loop.
    let labeled = node;
    while (this.#parents.get(labeled)!.label) labeled = this.#parents.get(labeled)!;
    if (node.kind === "let" || node.kind === "const") this.#wrap(node, `;${report};`, "");
    else this.#wrap(labeled, `{${report};`, "}");
    const writes = this.#writeTargets(each, "target");
    if (node.left) this.#wrap(node.body as AstNode, `{${writes};`, "}");
    if (node.handler) {
      const { body } = node.handler as Record<string, AstNode>;
      this.#wrapContents(body, `${writes};`, "");
    }
  }

  #addExpression(each: SyntaxSite): void {
    const { node, site, children } = each;
    const owner = this.#parents.get(node)!;
    // Without parentheses, `new` would apply to the first added call.
    if (site.role === "callee" && owner.type === "NewExpression") this.#wrap(node, "(", ")");
    const isInnerLink = hasOptionalChaining(node) && owner.type !== "ChainExpression";
    if (isInnerLink) return;
    if (this.#hasValue(each, owner)) this.#addValue(each, owner);
    if (site.kind === "assignment") this.#addAssignment(each);
    else if (node.operator === "delete") this.#addChange(node, children[0], "deleted");
    else if (site.kind === "call" && DIALECT.changingMethods.includes(site.name ?? "")) {
      this.#addChange(node, children[0], "called");
    } else if (node.type === "YieldExpression") {
      this.#wrap(node, ` ${FRAME}.enter(`, node.argument ? ")" : ` ${FRAME}.leave())`);
      if (node.argument) this.#wrap(node.argument as AstNode, ` ${FRAME}.leave((`, "))");
    }
  }

  #addValue({ number, node, site }: SyntaxSite, owner: AstNode): void {
    const report = ` ${REPORTER}.values[${number}]`;
    // In these two places, V8 would choose another message for a call that is not iterable.
    if (node.name && (owner.id as AstNode | null)?.type === "ArrayPattern") {
      return this.#wrap(owner, `{}=[${report}(${node.name})],`, "");
    }
    const hasBranches = site.kind === "logic" || site.kind === "choice" ||
      hasOptionalChaining(node);
    if (site.role === "subject" && hasBranches) this.#wrap(node, "[", "]?.[0]");
    if (owner.shorthand) this.#wrap(node, `["${site.key}"]:`, "");
    this.#wrap(node, `${report}((`, "))");
  }

  #hasValue({ node, site: { kind, role } }: SyntaxSite, owner: AstNode): boolean {
    if (role === "callee" || role === "target" || role === "parameter") return false;
    if (owner.type === "SwitchCase" || node.type === "VariableDeclarator") return false;
    // Only `typeof` may read a name that does not exist.
    if (owner.operator === "typeof" && node.name) return this.#declarations.has(node);
    const isUnused = role === "value" && /^(?:Expression|For)Statement$/.test(owner.type);
    return !(kind === "assignment" && isUnused);
  }

  #addAssignment(each: SyntaxSite): void {
    const { node, children: [target] } = each;
    const operator = node.operator as string;
    if (node.type === "VariableDeclarator") {
      this.#wrap(node, "", `,{}=[${this.#writeTargets(each, "target")}]`);
    } else if ((node.left as AstNode | undefined)?.type.endsWith("Pattern")) {
      this.#wrap(node, "[", `,${this.#writeTargets(each, "target")}][0]`);
    } else if (node.prefix === false) {
      this.#wrap(node, ` ${FRAME}.writeNext(${target.number},${operator[0]}1,`, ")");
    } else if (DIALECT.conditionalAssignments.includes(operator)) {
      const value = node.right as AstNode;
      this.#wrap(node, ` ${FRAME}.writeIfHeld(${target.number},`, ")");
      this.#wrap(value, `${FRAME}.hold(${target.number},(`, "))");
      if (target.site.kind === "name") this.#keepName(value, target);
    } else this.#wrap(node, ` ${FRAME}.write(${target.number},`, ")");
  }

  /** Returns an expression that reports the variables of a pattern. Its fields report themselves. */
  #writeTargets(owner: SyntaxSite, role: Role): string {
    const writes: string[] = [];
    for (const { number, node, site, children: [object] } of owner.children) {
      if (site.role !== role) continue;
      if (site.kind !== "field") writes.push(`${FRAME}.write(${number},${node.name})`);
      if (object?.site.role !== "object") continue;
      const isPrivate = site.name?.startsWith("#");
      if (isPrivate) this.#watchedNames.add(node.property as AstNode);
      const assign = `(object,key,value)=>object${isPrivate ? `.${site.name}` : "[key]"}=value`;
      this.#wrap(object.node, ` ${FRAME}.watch(${number},${assign},`, ")");
    }
    return writes.join() || "0";
  }

  #addChange(node: AstNode, field: SyntaxSite | undefined, method: "deleted" | "called"): void {
    const object = field?.children[0];
    if (object?.site.role !== "object") return;
    // In `a?.b.push(c)`, only `a` can be wrapped, so the frame looks up `b` afterwards.
    const path: string[] = [];
    let base = object;
    for (; hasOptionalChaining(base.node); base = base.children[0]) {
      if (base.site.kind !== "field" || base.site.name === undefined) return;
      path.unshift(base.site.name);
    }
    this.#held.set(base.node, object.number);
    this.#wrap(node, ` ${FRAME}.${method}(${object.number},${JSON.stringify(path)},`, ")");
  }

  /** Gives a wrapped function or class the name that it would have got from its target. */
  #keepName(value: AstNode, target: SyntaxSite): void {
    const key = `[${JSON.stringify(target.site.name)}]`;
    if (isFunction(value) || value.type === "ClassExpression") {
      this.#wrap(value, `{${key}:`, `}${key}`);
    }
  }

  #wrapContents(block: AstNode, before: string, after: string): void {
    this.#wrappings.set(block, [[block.start + 1, block.end - 1, before, after]]);
  }

  #wrap(node: AstNode, before: string, after: string): void {
    const outer = this.#wrappings.get(node) ?? [];
    this.#wrappings.set(node, [...outer, [node.start, node.end, before, after]]);
  }
}
