/**
 * Wraps a value in a function, since a search compares and copies all other fields of a monitor.
 * Assigning an arrow function to the field itself is slower: see `docs/contributing/benchmarks.md`.
 */
export function hideFromSearch<Value>(value: Value): () => Value {
  return () => value;
}
