import type { Language } from "../language.ts";

export const TYPESCRIPT = {
  name: "typescript",
  title: "TypeScript",
  extension: ".ts",
  comment: "//",
  subfolder: "",
  cpuFactor: 1,
} as const satisfies Language;
