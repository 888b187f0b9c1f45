/**
 * Like `existsSync` of `node:fs`, for code that every command loads: importing that module takes
 * longer than starting Deno.
 */
export function exists(path: string): boolean {
  try {
    Deno.statSync(path);
    return true;
  } catch {
    return false;
  }
}
