import { PYTHON_INVISIBLES } from "@/languages/invisible_characters.ts";
import { diagnoseInvisibleCharacter } from "../diagnose_invisible_character.ts";
import { joinWrappedLines } from "../join_wrapped_lines.ts";
import type {
  Answerer,
  CompletionItem,
  Definition,
  LanguageAnswer,
  LanguageRequest,
  NameOccurrence,
  ProgramDiagnostic,
  SymbolDescription,
} from "../protocol.ts";
import { type Range, toOffsets, toPosition } from "./positions.ts";
import { locateModule, Pyright, type PyrightScript } from "./pyright.ts";

const PROGRAM_FILE = "program.py";
const API_FILE = "api.py";
const textDocument = { uri: locateModule(PROGRAM_FILE) };

/** Further lines of a message follow a mismatch into the types' parts, which rarely helps. */
const MESSAGE_LINES_MAX = 2;

/**
 * Complaints that follow from `self.leader = None` or `self.log = [None]` without an annotation. They
 * have no rule of their own that `pyright.ts` could turn off.
 */
const ABOUT_INITIAL_NONE = /(?:for class|parameter "\w+" of type) "None"|\| None\b[^]*"None"/;

/** Severities by their number in the protocol. Hints, such as an unused import, are left out. */
const SEVERITIES: Readonly<Record<number, "error" | "warning">> = { 1: "error", 2: "warning" };

/** Kinds of completions by their number in the protocol. All others are variables. */
const COMPLETION_KINDS: Readonly<Record<number, string>> = {
  2: "method",
  3: "function",
  7: "class",
  9: "module",
  10: "property",
  13: "enum",
  14: "keyword",
  20: "const",
  21: "const",
  25: "type parameter",
};

interface Diagnostic {
  readonly range: Range;
  readonly severity: number;
  readonly message: string;
  /** The rule that was broken. A syntax error has none. */
  readonly code?: string;
}

interface Completion {
  readonly label: string;
  readonly kind: number;
  readonly documentation?: { readonly value: string };
}

interface Location {
  readonly uri: string;
  readonly range: Range;
}

/** A place in the program, which the server has been given. */
interface Place {
  readonly pyright: Pyright;
  readonly source: string;
  readonly offset: number;
}

/** Answers the editor's questions about Python, with basedpyright. */
export function createPythonAnswerer(loadScript: () => Promise<PyrightScript>): Answerer {
  let starting: Promise<Pyright> | undefined;
  let lastAnswer: Promise<LanguageAnswer> | undefined;
  return (request) => {
    starting ??= loadScript().then((script) => Pyright.start(script, [PROGRAM_FILE, API_FILE]));
    // Each question replaces the server's files, so it waits for the answer to the one before.
    return lastAnswer = Promise.all([starting, lastAnswer])
      .then(([pyright]) => answer(pyright, request));
  };
}

function answer(
  pyright: Pyright,
  { api = "", question }: LanguageRequest,
): Promise<LanguageAnswer> {
  const { source } = question;
  pyright.write(API_FILE, api);
  pyright.write(PROGRAM_FILE, source);
  if (question.kind === "diagnose") {
    const problems = diagnoseInvisibleCharacter(source, PYTHON_INVISIBLES);
    return problems ? Promise.resolve(problems) : diagnose(pyright, PROGRAM_FILE, source);
  }
  const place = { pyright, source, offset: question.offset };
  switch (question.kind) {
    case "complete":
      return listCompletions(place);
    case "describe":
      return describeCompletion(place, question.name);
    case "hover":
      return describeName(place);
    case "define":
      return findDefinition(place, api);
    case "rename":
      return listNameUses(place);
  }
}

/** Returns the errors and warnings of a file that has been written. */
export async function diagnose(
  pyright: Pyright,
  fileName: string,
  source: string,
): Promise<ProgramDiagnostic[]> {
  const { items } = await pyright.request<{ items: Diagnostic[] }>("textDocument/diagnostic", {
    textDocument: { uri: locateModule(fileName) },
  });
  const problems = items.filter(({ severity, message }) =>
    severity in SEVERITIES && !ABOUT_INITIAL_NONE.test(message)
  );
  // A missing bracket causes dozens of errors after it. Report only the one to correct first.
  const syntaxError = problems.find(({ code }) => code === undefined);
  return (syntaxError ? [syntaxError] : problems).map(({ range, severity, message }) => ({
    ...toOffsets(source, range),
    severity: SEVERITIES[severity],
    message: message.split("\n", MESSAGE_LINES_MAX).map((line) => line.trim()).join("\n"),
  })).toSorted((one, other) => one.from - other.from);
}

function askAt<Result>({ pyright, source, offset }: Place, method: string, options = {}) {
  const position = toPosition(source, offset);
  return pyright.request<Result | null>(`textDocument/${method}`, {
    textDocument,
    position,
    ...options,
  });
}

/** Leaves out quoted strings, and names such as `__eq__` unless the learner has begun one. */
async function findCompletions(place: Place): Promise<Completion[]> {
  const list = await askAt<{ items: Completion[] }>(place, "completion");
  const wantsSpecialName = /\b_\w*$/.test(place.source.slice(0, place.offset));
  return (list?.items ?? []).filter(({ label }) =>
    /^\w/.test(label) && (wantsSpecialName || !label.startsWith("__"))
  );
}

async function listCompletions(place: Place): Promise<CompletionItem[]> {
  return (await findCompletions(place)).map(({ label, kind }) => ({
    name: label,
    kind: COMPLETION_KINDS[kind] ?? "variable",
  }));
}

async function describeCompletion(place: Place, name: string): Promise<SymbolDescription | null> {
  const completion = (await findCompletions(place)).find(({ label }) => label === name);
  if (completion === undefined) return null;
  const { pyright, offset } = place;
  const { documentation } = await pyright.request<Completion>("completionItem/resolve", completion);
  if (documentation === undefined) return null;
  return { from: offset, to: offset, ...splitDescription(documentation.value) };
}

async function describeName(place: Place): Promise<SymbolDescription | null> {
  const hover = await askAt<{ contents: { value: string }; range: Range }>(place, "hover");
  if (hover === null) return null;
  return { ...toOffsets(place.source, hover.range), ...splitDescription(hover.contents.value) };
}

function splitDescription(text: string): { signature: string; documentation: string } {
  const [signature, ...paragraphs] = text.trim().split("\n\n");
  return { signature, documentation: joinWrappedLines(paragraphs.join("\n\n")) };
}

async function findDefinition(place: Place, api: string): Promise<Definition | null> {
  for (const { uri, range } of await askAt<Location[]>(place, "definition") ?? []) {
    if (uri === textDocument.uri) return { isInApi: false, ...toOffsets(place.source, range) };
    if (uri === locateModule(API_FILE)) return { isInApi: true, ...toOffsets(api, range) };
  }
  return null;
}

async function listNameUses(place: Place): Promise<NameOccurrence[]> {
  // Rename only names that the program defines itself: other files would keep the old name.
  const definitions = await askAt<Location[]>(place, "definition") ?? [];
  if (definitions.length === 0 || definitions.some(({ uri }) => uri !== textDocument.uri)) {
    return [];
  }
  const context = { includeDeclaration: true };
  const uses = await askAt<Location[]>(place, "references", { context }) ?? [];
  if (uses.some(({ uri }) => uri !== textDocument.uri)) return [];
  return uses.map(({ range }) => ({ ...toOffsets(place.source, range), prefix: "", suffix: "" }));
}
