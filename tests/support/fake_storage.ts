/** Browser storage with a maximum number of characters. */
export class FakeStorage implements Storage {
  readonly #values = new Map<string, string>();
  constructor(entries: Readonly<Record<string, string>> = {}, readonly capacity = Infinity) {
    for (const [key, value] of Object.entries(entries)) this.#values.set(key, value);
  }
  get length(): number {
    return this.#values.size;
  }
  key(index: number): string | null {
    return [...this.#values.keys()][index] ?? null;
  }
  getItem(key: string): string | null {
    return this.#values.get(key) ?? null;
  }
  setItem(key: string, value: string): void {
    const otherEntries = [...this.#values].filter(([name]) => name !== key);
    const usedLength = otherEntries.reduce(
      (sum, [name, text]) => sum + name.length + text.length,
      0,
    );
    if (usedLength + key.length + value.length > this.capacity) {
      throw new DOMException("Full", "Quota");
    }
    this.#values.set(key, value);
  }
  removeItem(key: string): void {
    this.#values.delete(key);
  }
  clear(): void {
    this.#values.clear();
  }
  entries(): Record<string, string> {
    return Object.fromEntries(this.#values);
  }
}
