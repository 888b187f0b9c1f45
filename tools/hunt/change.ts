import type { AstNode } from "@/languages/typescript/runtime/syntax_tree.ts";

/** Replaces the code from `start` to `end`. */
export interface Change {
  readonly start: number;
  readonly end: number;
  readonly text: string;
  readonly words: string;
}

/** Lists the changes of one kind at a syntax node, which is never the root. */
export type Mutate = (node: AstNode, ancestors: readonly AstNode[], code: string) => Change[];

const QUOTE_LENGTH_MAX = 48;

/** Returns the beginning of a node's code in one line, whatever its formatting. */
export function quote(node: AstNode, code: string): string {
  const text = textOf(node, code).replace(/\s+/g, " ").replace(/;$/, "").replaceAll('"', "'")
    .replace(/\bthis\./g, "").replace(/([([]) /g, "$1").replace(/,? ([)\]])/g, "$1").trim();
  return text.length <= QUOTE_LENGTH_MAX ? text : `${text.slice(0, QUOTE_LENGTH_MAX - 3)}...`;
}

export function textOf({ start, end }: AstNode, code: string): string {
  return code.slice(start, end);
}

export function rangeOf({ start, end }: AstNode): Pick<Change, "start" | "end"> {
  return { start, end };
}
