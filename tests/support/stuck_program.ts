/** A first line that makes any TypeScript program run into the CPU limit: no fuel counts it. */
export const STUCK_LINE = '/^(a+)+\\1$/.test("a".repeat(64) + "b");\n';
