const LOG_DOC_COMMENT = "/** Shown at its step when you look at a run. */";

/**
 * Type declarations of the globals that exist in the sandbox but not in TypeScript's standard
 * library. To add a global, see `KNOWN_GLOBALS`, which names the other places to change.
 */
export const SANDBOX_GLOBAL_TYPES = `
interface Console {
${
  ["log", "info", "warn", "error", "debug"].map((name) =>
    `  ${LOG_DOC_COMMENT}\n  ${name}(...data: unknown[]): void;`
  ).join("\n")
}
}
declare var console: Console;
declare var performance: {
  /** Returns the time on this node's clock, like \`Date.now()\`. */
  now(): number;
  readonly timeOrigin: number;
};
declare function structuredClone<T>(value: T): T;
`;
