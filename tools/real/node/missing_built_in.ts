import process from "node:process";

/** Built-ins that the course's programs can use, and that came with Node 21 and 22. */
const NEWER_NAMES = "Iterator groupBy map filter take drop flatMap reduce toArray forEach some " +
  "every find union intersection difference symmetricDifference isSubsetOf isSupersetOf " +
  "isDisjointFrom";
const MISSING_PATTERN = new RegExp(
  `\\b(${NEWER_NAMES.replaceAll(" ", "|")}) is not (?:a function|defined|available)`,
);

/** Returns advice if an exception may only mean that this version of Node is too old. */
export function explainMissingBuiltIn(
  message: string,
  version = process.versions.node,
): string | undefined {
  if (!MISSING_PATTERN.test(message) || parseInt(version) >= 22) return undefined;
  return `Node ${version} lacks newer built-ins, such as the methods of iterators and sets.\n` +
    `Your program may need one of them, so run this again with Node 22 or later.\n${message}`;
}
