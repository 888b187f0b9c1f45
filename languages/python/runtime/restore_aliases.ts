import type { Program } from "../../language.ts";

/** The start of a line such as `Message = Ping | Ack`, but not of a constant or a call. */
const PLAIN_ALIAS = /^(?=[A-Z][a-z]\w* = (?![\w.]+\())/gm;

/**
 * Turns the API's plain aliases into `type` statements, if the program reads an alias's `__value__`.
 * Stored drafts and submissions need this: the APIs of release 1.2 had such statements, and
 * `isinstance(message, Message.__value__)` was the way to use them.
 */
export function restoreAliases(program: Program): Program {
  if (!program.source.includes("__value__")) return program;
  return { ...program, api: program.api?.replace(PLAIN_ALIAS, "type ") };
}
