import { ROOT } from "./root.ts";

const bundledModules = new Map<string, unknown>();

/**
 * Registers modules that are part of this program's bundle, by path from the root. If a value is a
 * function, it loads the module when it is first needed.
 */
export function registerBundledModules(modules: Readonly<Record<string, unknown>>): void {
  for (const [path, module] of Object.entries(modules)) {
    bundledModules.set(`${ROOT}/${path}`, module);
  }
}

/** Imports a module by its absolute path, from the bundle if it is there. */
export async function importFile(path: string): Promise<unknown> {
  const url = `file://${path.replace(/[%?#]/g, encodeURIComponent)}`;
  const module = bundledModules.get(path) ?? await import(url);
  return typeof module === "function" ? await module() : module;
}
