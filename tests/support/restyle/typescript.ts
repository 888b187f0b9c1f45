import { parse } from "acorn";
import { Edits } from "@/languages/typescript/runtime/edits.ts";
import { stripTypes } from "@/languages/typescript/runtime/strip_types.ts";
import {
  type AstNode,
  childrenOf,
  listSyntax,
  nameOf,
  walkSyntax,
} from "@/languages/typescript/runtime/syntax_tree.ts";
import type { Styles } from "./restyle.ts";

export const TYPESCRIPT_STYLES: Styles = {
  "other names": moveFields((_, number) => ({ key: `field${number}` })),
  "enums": nameTexts((texts) =>
    `enum Texts { ${texts.map((text, index) => `T${index} = ${text}`)} }`
  ),
  "constants": nameTexts((texts) =>
    `const Texts = { ${texts.map((text, index) => `T${index}: ${text}`)} } as const;`
  ),
  "private fields": moveFields((name) => ({ key: `#${name}_` })),
  "getters": moveFields((name) => ({
    key: `${name}_`,
    place: `this.${name}`,
    members: `get ${name}() { return this.${name}_; } set ${name}(to) { this.${name}_ = to; }`,
  })),
  "a function in a field": rewrite((program, edits) => {
    for (const body of listClosedClasses(program)) {
      insert(edits, body.start + 1, "describeSelf = () => String(this);");
    }
  }),
  "top-level state": moveFields((name, number) => ({
    place: `${name}_${number}`,
    topLevel: `let ${name}_${number};`,
  })),
  "debug prints": rewrite((program, edits) => {
    for (const { type, body, params } of listSyntax(program)) {
      if (type !== "FunctionExpression" && type !== "FunctionDeclaration") continue;
      const names = (params as AstNode[]).flatMap((parameter) => nameOf(parameter) ?? []);
      insert(edits, (body as AstNode).start + 1, `console.log("called with", ${names});`);
    }
  }),
};

function rewrite(change: (program: AstNode, edits: Edits) => void) {
  return (source: string) => {
    const { code } = stripTypes(source);
    const program = parse(code, { ecmaVersion: "latest", sourceType: "module" });
    const edits = new Edits(code);
    change(program as unknown as AstNode, edits);
    const changed = edits.apply();
    return changed === code ? undefined : changed;
  };
}

function insert(edits: Edits, position: number, text: string) {
  edits.wrap(position, position, text, "");
}

/** Replaces the names of timers and message types by `Texts.T0` and so on. */
function nameTexts(declare: (texts: string[]) => string) {
  return rewrite((program, edits) => {
    const texts = [...new Set(listSyntax(program).map((node) => findName(node)?.raw))]
      .filter((text) => typeof text === "string").filter((text) => text.startsWith('"'));
    if (texts.length > 0) insert(edits, 0, declare(texts));
    walkSyntax(program, (node, ancestors) => {
      const index = texts.indexOf(node.raw as string);
      if (index < 0 || ancestors.at(-1)!.key === node) return;
      edits.replace(node.start, node.end, `Texts.T${index}`);
    });
  });
}

function findName({ key, value, callee, arguments: values }: AstNode) {
  if (nameOf(key) === "type" || nameOf(key) === "kind") return value as AstNode | null;
  if (nameOf((callee as AstNode)?.property) === "setTimer") return (values as AstNode[])[0];
}

/** The new home of a field, and the declarations that it needs. */
interface Move {
  /** Its new name, if it stays a field. */
  readonly key?: string;
  /** The expression that reads or writes it. Default: the field with the new name. */
  readonly place?: string;
  readonly members?: string;
  readonly topLevel?: string;
}

function moveFields(move: (name: string, number: number) => Move) {
  return rewrite((program, edits) => {
    let count = 0;
    for (const body of listClosedClasses(program)) {
      const moves = new Map(listFields(body).map((name) => [name, move(name, ++count)]));
      for (const { members = "", topLevel = "" } of moves.values()) {
        insert(edits, 0, topLevel);
        insert(edits, body.start + 1, members);
      }
      for (const member of childrenOf(body)) {
        const moved = moves.get(readPublicName(member.key));
        if (moved !== undefined) moveDeclaration(member, moved, edits);
      }
      const locate = (name: string) =>
        moves.get(name)?.place ?? `this.${moves.get(name)?.key ?? name}`;
      for (const { start, end, property, id, init } of listUsesOfThis(body)) {
        const name = readPublicName(property);
        if (moves.has(name)) edits.replace(start, end, locate(name));
        if (id === undefined) continue;
        const names = childrenOf(id as AstNode).map(({ key }) => readPublicName(key));
        const fields = names.map((each) => `${each}: ${locate(each)}`);
        edits.replace((init as AstNode).start, end, `{ ${fields} }`);
      }
    }
  });
}

/** Renames a field, or turns `term = 0` into `setup = void (place = 0)`, which runs at the same time. */
function moveDeclaration(member: AstNode, { key, place }: Move, edits: Edits) {
  const { start, end } = member.key as AstNode;
  if (key !== undefined) return edits.replace(start, end, key);
  edits.replace(start, end, `setup = void (${place}`);
  insert(edits, member.end - ";".length, ")");
}

/** Lists the bodies of the classes that only the simulator creates, and that keep `this` inside. */
function listClosedClasses(program: AstNode) {
  const names = listSyntax(program).map(({ name }) => name);
  const isPlainUse = ({ type, computed, id }: AstNode) =>
    (type === "MemberExpression" && !computed) || (id as AstNode)?.type === "ObjectPattern";
  return childrenOf(program).map(({ declaration }) => declaration as AstNode)
    .filter((node) => node?.type === "ClassDeclaration" && node.superClass === null)
    .filter(({ id }) => names.filter((name) => name === nameOf(id)).length === 1)
    .map(({ body }) => body as AstNode)
    .filter((body) => listUsesOfThis(body).every(isPlainUse));
}

/** Lists the parents of each `this` that means an instance of the class. */
function listUsesOfThis(body: AstNode) {
  const uses: AstNode[] = [];
  walkSyntax(body, ({ type }, ancestors) => {
    const isInInnerFunction = ancestors.slice(3).some((each) => each.type.startsWith("Function"));
    if (type === "ThisExpression" && !isInInnerFunction) uses.push(ancestors.at(-1)!);
  });
  return uses;
}

/** Lists the declared fields, except functions, which the simulator may call. */
function listFields(body: AstNode) {
  return childrenOf(body)
    .filter((member) => member.type === "PropertyDefinition" && !member.static)
    .filter(({ value }) => !(value as AstNode | null)?.type.includes("Function"))
    .map(({ key }) => readPublicName(key))
    .filter((name) => name !== "" && !/^on[A-Z]/.test(name));
}

function readPublicName(key: unknown) {
  return (key as AstNode)?.type === "Identifier" ? nameOf(key)! : "";
}
