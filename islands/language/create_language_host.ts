import type ts from "typescript";
import { LANGUAGE_LIBRARIES } from "@/languages/typescript/language_libraries.ts";
import type { TypeDeclarations, TypeScript } from "./create_editor_language_service.ts";

/** Path of the learner's program. The exercise's `api.ts` is in the same folder. */
export const PROGRAM_FILE_PATH = "/program.ts";
/** Path of the exercise's `api.ts`. */
export const API_FILE_PATH = "/api.ts";

/** An in-memory file system for the language service. Only the program changes. */
export interface LanguageHost extends ts.LanguageServiceHost {
  write(source: string): void;
}

export function createLanguageHost(typescript: TypeScript, texts: TypeDeclarations): LanguageHost {
  let source = "";
  let version = 0;
  const read = (path: string) =>
    path === PROGRAM_FILE_PATH ? source : Object.hasOwn(texts, path) ? texts[path] : undefined;
  const options = createCompilerOptions(typescript);
  return {
    write(text) {
      if (text === source) return;
      source = text;
      version++;
    },
    getCompilationSettings: () => options,
    getScriptFileNames: () => [PROGRAM_FILE_PATH, "/globals.d.ts"],
    getScriptVersion: (path) => path === PROGRAM_FILE_PATH ? String(version) : "0",
    getScriptSnapshot(path) {
      const text = read(path);
      return text === undefined ? undefined : typescript.ScriptSnapshot.fromString(text);
    },
    getCurrentDirectory: () => "/",
    getDefaultLibFileName: () => `/lib.${LANGUAGE_LIBRARIES[0]}.d.ts`,
    fileExists: (path) => read(path) !== undefined,
    readFile: read,
  };
}

/**
 * Returns the compiler options for learners' programs. They include the types of JavaScript's own
 * library, but not those of browser or server APIs.
 */
function createCompilerOptions(typescript: TypeScript): ts.CompilerOptions {
  return {
    strict: true,
    noEmit: true,
    target: typescript.ScriptTarget.ES2024,
    module: typescript.ModuleKind.ESNext,
    moduleResolution: typescript.ModuleResolutionKind.Bundler,
    moduleDetection: typescript.ModuleDetectionKind.Force,
    allowImportingTsExtensions: true,
    lib: LANGUAGE_LIBRARIES.map((name) => `lib.${name}.d.ts`),
    // The project's solutions import the types by the path of the exercise's folder. Map it to
    // `api.ts`.
    paths: { "@/exercises/*": [API_FILE_PATH], "@/*": ["/*"] },
    types: [],
  };
}
