/**
 * A request that the editor sends to the worker with a language's type checker. `source` is the
 * learner's program, and `offset` a position in it, in UTF-16 units.
 */
export type LanguageQuestion =
  | { readonly kind: "diagnose"; readonly source: string }
  | { readonly kind: "complete"; readonly source: string; readonly offset: number }
  | {
    readonly kind: "describe";
    readonly source: string;
    readonly offset: number;
    readonly name: string;
  }
  | {
    readonly kind: "hover" | "define" | "rename";
    readonly source: string;
    readonly offset: number;
  };

/** An error, warning or hint about a part of the learner's program. */
export interface ProgramDiagnostic {
  readonly from: number;
  readonly to: number;
  readonly severity: "error" | "warning" | "hint";
  readonly message: string;
}

/** A name that the editor suggests while the learner is typing. */
export interface CompletionItem {
  readonly name: string;
  /** TypeScript's name for the kind: "method", "const", "interface", ... */
  readonly kind: string;
}

/** Type and documentation of a name in the program, for the editor's tooltip. */
export interface SymbolDescription {
  readonly from: number;
  readonly to: number;
  readonly signature: string;
  readonly documentation: string;
}

/** Where a name is defined: in the program, or in the exercise's API file. */
export interface Definition {
  readonly isInApi: boolean;
  readonly from: number;
  readonly to: number;
}

/**
 * An occurrence of a name, with text that renaming must add: `{ term }` becomes `{ term: newName
 * }`.
 */
export interface NameOccurrence {
  readonly from: number;
  readonly to: number;
  readonly prefix: string;
  readonly suffix: string;
}

/** Type of the answer to each kind of `LanguageQuestion`. */
export interface LanguageAnswers {
  readonly diagnose: readonly ProgramDiagnostic[];
  readonly complete: readonly CompletionItem[];
  readonly describe: SymbolDescription | null;
  readonly hover: SymbolDescription | null;
  readonly define: Definition | null;
  /** All occurrences of the name. Empty if the program does not define it. */
  readonly rename: readonly NameOccurrence[];
}

export type LanguageAnswer = LanguageAnswers[LanguageQuestion["kind"]];

/** A message to the type checker's worker. The response has the same id. */
export interface LanguageRequest {
  readonly id: number;
  readonly slug: string;
  /** Text of the exercise's API file. */
  readonly api?: string;
  readonly question: LanguageQuestion;
}

/** A language's type checker. If it rejects, the editor continues without it. */
export type Answerer = (request: LanguageRequest) => Promise<LanguageAnswer>;

export type LanguageResponse =
  | { readonly id: number; readonly answer: LanguageAnswer }
  | { readonly id: number; readonly error: string };
