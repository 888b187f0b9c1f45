import type { Language } from "../language.ts";
import { translateText } from "./translate.ts";

export const PYTHON = {
  name: "python",
  title: "Python",
  extension: ".py",
  comment: "#",
  subfolder: "python/",
  cpuFactor: 3,
  imagePackages: ["pyodide"],
  translateText,
} as const satisfies Language;
