import type { SourcePosition } from "@/engine/types.ts";

/** The places in which the sandbox writes a position: never in the part that quotes the program. */
const POSITION_PATTERNS = [
  /^Line (\d+), column (\d+): /,
  /^(?:The file cannot be loaded: )?Your program [\w ]+ in line (\d+): /,
  /^The file throws while it loads: .* \(line (\d+)\)\.?$/s,
];

/**
 * Returns the position in the reason why a program cannot be loaded, if it has one. Such a program
 * has no checks, which carry their positions as data.
 */
export function findErrorPosition(reason: string): SourcePosition | undefined {
  const [, line, column] = POSITION_PATTERNS.map((each) => each.exec(reason)).find(Boolean) ?? [];
  return line === undefined ? undefined : { line: Number(line), column: Number(column ?? 1) };
}
