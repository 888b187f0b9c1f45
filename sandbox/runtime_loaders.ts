/** Like `runtimes.ts`, for child processes: each loads only the language of its job. */
import type { OpenRuntime } from "@/languages/language.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { openTypeScript } from "./inner/create_guest.ts";

export const RUNTIME_LOADERS: Readonly<Record<LanguageName, () => Promise<OpenRuntime>>> = {
  typescript: () => Promise.resolve(openTypeScript),
  python: async () => (await import("@/languages/python/runtime/open_python.ts")).openPython,
};
