import { type Comment, parse, type Token } from "acorn";
import type { SourcePosition } from "@/engine/types.ts";
import { type Guest, GuestError } from "@/engine/world/guest.ts";
import { createDecoratorError, createRefusalError } from "./create_refusal_error.ts";
import { Edits } from "./edits.ts";
import { escapeSesFalsePositives } from "./escape_ses_false_positives.ts";
import { extractExports } from "./extract_exports.ts";
import { findRefusals } from "./find_refusals.ts";
import { findStateAccess, listTopLevelNames } from "./find_state_access.ts";
import { instrument, type InstrumentOptions } from "./instrument.ts";
import { isStateless } from "./is_stateless.ts";
import {
  nameInvisibleCharacters,
  TYPESCRIPT_INVISIBLES,
} from "@/languages/invisible_characters.ts";
import { createSyntaxError, LoadError } from "@/languages/load_error.ts";
import type { Probe } from "@/languages/probe.ts";
import { attachProbe } from "./probe/attach_probe.ts";
import type { Reporter } from "./probe/reporter.ts";
import { createRestoreMessage, type RestoreMessage } from "./restore_message.ts";
import { usesNodeGlobals } from "./uses_node_globals.ts";
import { isTooDeep, type StrippedProgram, stripTypes } from "./strip_types.ts";
import { type AstNode, walkSyntax } from "./syntax_tree.ts";

type PrepareOptions = Omit<InstrumentOptions, "plan"> & { readonly probe?: Probe };

/** A program that is ready to be evaluated. */
export interface PreparedProgram {
  /**
   * JavaScript without exports and with fuel metering. Line numbers are those of the learner's
   * file.
   */
  readonly code: string;
  /** With a probe: the object to which the code reports. */
  readonly reporter?: Reporter;
  /** For each exported name, the local name of its value. */
  readonly exports: ReadonlyMap<string, string>;
  readonly restoreMessage: RestoreMessage;
  readonly topLevelNames: readonly string[];
  /** True if the file has no state of its own. All nodes then share one frozen evaluation. */
  readonly isStateless: boolean;
  readonly stateAccess: Guest["stateAccess"];
  /** True if it may use `Math.random`, `Date` or `performance`. Nodes then share no evaluation. */
  readonly usesNodeGlobals: boolean;
  /** If it names globals that the sandbox lacks: the error to throw once it reaches one of them. */
  readonly refusal: LoadError | undefined;
}

/**
 * Converts a learner's TypeScript file to JavaScript that counts its own steps: see `Meter`.
 *
 * @throws GuestError with line and column, for the learner.
 */
export function prepare(source: string, options?: PrepareOptions): PreparedProgram {
  try {
    return nameInvisibleCharacters(
      source,
      TYPESCRIPT_INVISIBLES,
      () => prepareText(source, options),
    );
  } catch (error) {
    // All steps walk the syntax tree recursively, so a very deep tree overflows the stack.
    if (!(error instanceof GuestError) && isTooDeep(error)) {
      throw new GuestError("The file is nested too deeply to be read: split it into parts.");
    }
    // The parsers stop at the first decorator, so no other refusal is known.
    const position = error instanceof LoadError ? error.position : undefined;
    throw position && isAtDecorator(source, position) ? createDecoratorError(position) : error;
  }
}

function isAtDecorator(source: string, { line, column = 1 }: SourcePosition): boolean {
  return /^@[\p{L}_$(]/u.test(source.split("\n")[line - 1]?.slice(column - 1) ?? "");
}

function prepareText(source: string, options?: PrepareOptions): PreparedProgram {
  const stripped = stripTypes(source);
  const tokens: Token[] = [];
  const comments: Comment[] = [];
  const program = parseProgram(stripped, tokens, comments);
  const refusals = findRefusals(program, stripped);
  if (refusals.some(({ isGlobal }) => !isGlobal)) throw createRefusalError(refusals, program);
  const edits = new Edits(stripped.code);
  const exports = extractExports(program, edits);
  escapeSesFalsePositives(stripped.code, tokens, comments, edits);
  markOptionalParameters(program, { source, stripped }, edits);
  const probed = options?.probe &&
    attachProbe(options.probe, { program, stripped, comments });
  instrument(program, edits, { ...options, plan: probed?.plan });
  const isFileStateless = isStateless(program);
  return {
    code: edits.apply() + (probed?.epilogue ?? ""),
    reporter: probed?.reporter,
    exports,
    restoreMessage: createRestoreMessage(program, edits, probed?.nodes),
    topLevelNames: listTopLevelNames(program),
    isStateless: isFileStateless,
    stateAccess: findStateAccess(program, isFileStateless),
    usesNodeGlobals: usesNodeGlobals(program),
    refusal: refusals.length === 0 ? undefined : createRefusalError(refusals, program),
  };
}

function parseProgram(stripped: StrippedProgram, onToken: Token[], onComment: Comment[]): AstNode {
  try {
    return parse(stripped.code, {
      ecmaVersion: "latest",
      sourceType: "module",
      locations: true,
      onToken,
      onComment,
    }) as unknown as AstNode;
  } catch (error) {
    const { loc, message } = error as { loc?: { line: number; column: number }; message: string };
    if (loc === undefined) throw error;

    const problem = message.replace(/ \(\d+:\d+\)$/, "");
    throw createSyntaxError(stripped.locate(loc.line, loc.column), `${problem}.`);
  }
}

/**
 * Gives a constructor's parameter such as `delayMs?: number` a default. Without its type, it would
 * count as required in the class's `length`, which `createRaftNode` reads.
 */
function markOptionalParameters(
  program: AstNode,
  { source, stripped }: { readonly source: string; readonly stripped: StrippedProgram },
  edits: Edits,
): void {
  const lines = source.split("\n");
  walkSyntax(program, (node) => {
    if (node.kind !== "constructor") return;
    for (const { type, start, end, loc } of (node.value as AstNode).params as AstNode[]) {
      if (type !== "Identifier") continue;
      const { line, column } = stripped.locate(loc!.start.line, loc!.start.column);
      if (lines[line - 1]?.[column - 1 + end - start] === "?") {
        edits.wrap(start, end, "", "=void 0");
      }
    }
  });
}
