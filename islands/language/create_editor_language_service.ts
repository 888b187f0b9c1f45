import type ts from "typescript";
import { TYPESCRIPT_INVISIBLES } from "@/languages/invisible_characters.ts";
import type {
  CompletionItem,
  Definition,
  LanguageAnswers,
  LanguageQuestion,
  NameOccurrence,
  ProgramDiagnostic,
  SymbolDescription,
} from "./protocol.ts";
import { API_FILE_PATH, createLanguageHost, PROGRAM_FILE_PATH } from "./create_language_host.ts";
import { diagnoseInvisibleCharacter } from "./diagnose_invisible_character.ts";
import { dropAnnotationErrors } from "./drop_annotation_errors.ts";
import { explainUnknownType } from "./explain_unknown_type.ts";
import { findIneffectiveCode } from "./find_ineffective_code.ts";
import { adviseOnName, findMissingGlobals, isGlobalAvailable } from "./find_missing_globals.ts";
import { joinWrappedLines } from "./join_wrapped_lines.ts";

export type TypeScript = typeof ts;

/**
 * Type declarations by file path: those of the standard library and of the exercise. Every program
 * is checked against them.
 */
export type TypeDeclarations = Readonly<Record<string, string>>;

/** Answers the editor's questions about the learner's program for one exercise. */
export interface EditorLanguageService {
  answer<Asked extends LanguageQuestion>(question: Asked): LanguageAnswers[Asked["kind"]];
}

const TYPING_MARK = "$typing$";

/** Starts TypeScript's language service for a program, with the types of its exercise. */
export function createEditorLanguageService(
  typescript: TypeScript,
  texts: TypeDeclarations,
): EditorLanguageService {
  const host = createLanguageHost(typescript, texts);
  const service = typescript.createLanguageService(host);
  // Only exercises in which learners write nodes have handlers.
  const hasHandlers = /\bonMessage\??\(/.test(texts["/api.ts"] ?? "");
  const context = { typescript, service, hasHandlers };
  const answers: {
    [Kind in LanguageQuestion["kind"]]: (question: never) => LanguageAnswers[Kind];
  } = {
    diagnose: ({ source }: { source: string }) =>
      diagnoseInvisibleCharacter(source, TYPESCRIPT_INVISIBLES) ?? diagnose(context),
    complete({ source, offset }: { source: string; offset: number }) {
      const items = listCompletions(service, offset);
      if (!items.some(({ kind }) => kind === "string")) return items;
      // In a generic argument, TypeScript also offers the unfinished text itself. Mark it to drop it.
      host.write(source.slice(0, offset) + TYPING_MARK + source.slice(offset));
      return listCompletions(service, offset).filter(({ name }) => !name.includes(TYPING_MARK));
    },
    describe: ({ offset, name }: { offset: number; name: string }) =>
      describeCompletion(context, offset, name),
    hover: ({ offset }: { offset: number }) => describeNameAt(context, offset),
    define: ({ offset }: { offset: number }) => findDefinition(service, offset),
    rename: ({ offset }: { offset: number }) => listNameUses(service, offset),
  };
  return {
    answer<Asked extends LanguageQuestion>(question: Asked) {
      host.write(question.source);
      return answers[question.kind](question as never) as LanguageAnswers[Asked["kind"]];
    },
  };
}

interface LanguageContext {
  readonly typescript: TypeScript;
  readonly service: ts.LanguageService;
  /** True if the program's class has handlers that the engine calls. */
  readonly hasHandlers: boolean;
}

function diagnose(context: LanguageContext): readonly ProgramDiagnostic[] {
  const { typescript, service, hasHandlers } = context;
  // A missing brace causes dozens of errors after it. Report only the one to correct first.
  const [syntaxError] = service.getSyntacticDiagnostics(PROGRAM_FILE_PATH);
  if (syntaxError !== undefined) return toProblems(context, [syntaxError]);
  const program = service.getProgram()!;
  const diagnostics = [
    ...dropAnnotationErrors(
      typescript,
      program.getSourceFile(PROGRAM_FILE_PATH)!,
      service.getSemanticDiagnostics(PROGRAM_FILE_PATH),
    ),
    ...service.getSuggestionDiagnostics(PROGRAM_FILE_PATH).filter((each) =>
      each.reportsUnnecessary
    ),
  ];
  const missingGlobals = findMissingGlobals(typescript, program, {
    path: PROGRAM_FILE_PATH,
    hasContext: hasHandlers,
  });
  const ineffectiveCode = hasHandlers
    ? findIneffectiveCode(typescript, program, PROGRAM_FILE_PATH)
    : [];
  return [...toProblems(context, diagnostics), ...missingGlobals, ...ineffectiveCode]
    .toSorted((one, other) => one.from - other.from);
}

function toProblems(
  { typescript, service, hasHandlers }: LanguageContext,
  diagnostics: readonly ts.Diagnostic[],
): ProgramDiagnostic[] {
  const program = service.getProgram()!;
  return diagnostics.map(({ start = 0, length = 0, messageText, reportsUnnecessary }) => {
    const message = typescript.flattenDiagnosticMessageText(messageText, "\n");
    const error = { path: PROGRAM_FILE_PATH, offset: start, message };
    const [, unknownName = ""] = /^Cannot find name '(\w+)'/.exec(message) ?? [];
    const advice = adviseOnName(unknownName, hasHandlers);
    // TypeScript's own advice would be to install types or to change its options.
    const text = advice === undefined ? message : `Cannot find name '${unknownName}'.`;
    const explanation = advice ?? explainUnknownType(typescript, program, error);
    return {
      from: start,
      to: start + length,
      severity: reportsUnnecessary ? "hint" : "error",
      message: explanation === undefined ? text : `${text}\n${explanation}`,
    };
  });
}

function listCompletions(service: ts.LanguageService, offset: number): readonly CompletionItem[] {
  const completions = service.getCompletionsAtPosition(PROGRAM_FILE_PATH, offset, {});
  if (completions === undefined) return [];
  const { entries, isMemberCompletion } = completions;
  return entries.flatMap(({ name, kind, kindModifiers = "" }) => {
    const isGlobal = !isMemberCompletion && kindModifiers.includes("declare");
    return isGlobal && !isGlobalAvailable(name) ? [] : [{ name, kind }];
  });
}

function describeCompletion(
  context: LanguageContext,
  offset: number,
  name: string,
): SymbolDescription | null {
  const details = context.service
    .getCompletionEntryDetails(PROGRAM_FILE_PATH, offset, name, {}, undefined, {}, undefined);
  if (details === undefined) return null;
  return { from: offset, to: offset, ...formatSymbolTexts(context, details) };
}

function describeNameAt(context: LanguageContext, offset: number): SymbolDescription | null {
  const info = context.service.getQuickInfoAtPosition(PROGRAM_FILE_PATH, offset);
  if (info === undefined) return null;
  const { start, length } = info.textSpan;
  return { from: start, to: start + length, ...formatSymbolTexts(context, info) };
}

function findDefinition(service: ts.LanguageService, offset: number): Definition | null {
  const definition = service.getDefinitionAtPosition(PROGRAM_FILE_PATH, offset)
    ?.find(({ fileName }) => fileName === PROGRAM_FILE_PATH || fileName === API_FILE_PATH);
  if (definition === undefined) return null;
  const { start, length } = definition.textSpan;
  return { isInApi: definition.fileName === API_FILE_PATH, from: start, to: start + length };
}

function listNameUses(service: ts.LanguageService, offset: number): readonly NameOccurrence[] {
  const options = { providePrefixAndSuffixTextForRename: true };
  if (!service.getRenameInfo(PROGRAM_FILE_PATH, offset, options).canRename) return [];
  const locations = service.findRenameLocations(PROGRAM_FILE_PATH, offset, false, false, options) ??
    [];
  // Rename only names that the program defines itself: other files would keep the old name.
  if (locations.some(({ fileName }) => fileName !== PROGRAM_FILE_PATH)) return [];
  return locations.map(({ textSpan: { start, length }, prefixText = "", suffixText = "" }) => ({
    from: start,
    to: start + length,
    prefix: prefixText,
    suffix: suffixText,
  }));
}

function formatSymbolTexts({ typescript }: LanguageContext, { displayParts, documentation }: {
  readonly displayParts?: ts.SymbolDisplayPart[];
  readonly documentation?: ts.SymbolDisplayPart[];
}) {
  return {
    signature: typescript.displayPartsToString(displayParts),
    documentation: joinWrappedLines(typescript.displayPartsToString(documentation)),
  };
}
