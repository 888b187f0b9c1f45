/** The code that runs programs, by language. Only sandboxes and workers import it. */
import type { OpenRuntime } from "@/languages/language.ts";
import type { LanguageName } from "@/languages/languages.ts";
import { openPython } from "@/languages/python/runtime/open_python.ts";
import { openTypeScript } from "./inner/create_guest.ts";

export const RUNTIMES: Readonly<Record<LanguageName, OpenRuntime>> = {
  typescript: openTypeScript,
  python: openPython,
};
