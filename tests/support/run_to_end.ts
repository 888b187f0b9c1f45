/** Runs a generator. Returns its result, and the values that it has yielded. */
export function runToEnd<Value, Result>(
  generator: Generator<Value, Result, void>,
): { readonly result: Result; readonly yielded: readonly Value[] } {
  const yielded: Value[] = [];
  while (true) {
    const step = generator.next();
    if (step.done) return { result: step.value, yielded };
    yielded.push(step.value);
  }
}
