import {
  createEditorLanguageService,
  type EditorLanguageService,
  type TypeDeclarations,
  type TypeScript,
} from "./create_editor_language_service.ts";
import { API_FILE_PATH } from "./create_language_host.ts";
import { SANDBOX_GLOBAL_TYPES } from "./globals.ts";
import type { Answerer } from "./protocol.ts";

/**
 * The TypeScript compiler and the type declarations that the worker needs. Each part is only loaded
 * when it is needed.
 */
export interface LanguageParts {
  readonly typescript: () => Promise<TypeScript>;
  /** Type declarations of the language's own library, by path. */
  readonly library: () => Promise<TypeDeclarations>;
  /** Type declarations that an exercise's API may import, by path. */
  readonly types: TypeDeclarations;
}

/** Answers the editor's questions about TypeScript, with its language service. */
export function createTypeScriptAnswerer(parts: LanguageParts): Answerer {
  const languages = new Map<string, Promise<EditorLanguageService>>();
  return async ({ slug, api = "", question }) => {
    const language = languages.get(slug) ?? loadLanguage(parts, api);
    languages.set(slug, language);
    return (await language).answer(question);
  };
}

async function loadLanguage(
  { typescript, library, types }: LanguageParts,
  api: string,
): Promise<EditorLanguageService> {
  const [loaded, texts] = await Promise.all([typescript(), library()]);
  return createEditorLanguageService(loaded, {
    ...texts,
    ...types,
    [API_FILE_PATH]: api,
    "/globals.d.ts": SANDBOX_GLOBAL_TYPES,
  });
}
