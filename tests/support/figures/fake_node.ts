/** An element or a text, with only as much of the DOM as Preact needs to render into it. */
export class FakeNode {
  parentNode: FakeNode | null = null;
  readonly childNodes: FakeNode[] = [];
  readonly #attributes = new Map<string, string>();
  readonly #listeners = new Map<string, (event: object) => void>();

  constructor(readonly localName: string, public data = "") {}

  get nextSibling(): FakeNode | null {
    const siblings = this.parentNode?.childNodes ?? [];
    return siblings[siblings.indexOf(this) + 1] ?? null;
  }

  get textContent(): string {
    return this.data + this.childNodes.map((child) => child.textContent).join("");
  }

  insertBefore(child: FakeNode, next: FakeNode | null): FakeNode {
    child.remove();
    const index = next === null ? this.childNodes.length : this.childNodes.indexOf(next);
    this.childNodes.splice(index, 0, child);
    child.parentNode = this;
    return child;
  }

  remove(): void {
    const siblings = this.parentNode?.childNodes;
    siblings?.splice(siblings.indexOf(this), 1);
    this.parentNode = null;
  }

  getAttribute(name: string): string | undefined {
    return this.#attributes.get(name);
  }

  setAttribute(name: string, value: unknown): void {
    this.#attributes.set(name, String(value));
  }

  removeAttribute(name: string): void {
    this.#attributes.delete(name);
  }

  closest(name: string): FakeNode | undefined {
    return this.localName === name ? this : this.parentNode?.closest(name);
  }

  /** Only `:focus-within` is asked for, and nothing has the focus. */
  matches(): boolean {
    return false;
  }

  addEventListener(type: string, listener: (event: object) => void): void {
    this.#listeners.set(type, listener);
  }

  removeEventListener(type: string): void {
    this.#listeners.delete(type);
  }

  /** Calls a handler. `type` is spelled as in the prop: `KeyDown` for `onKeyDown`. */
  dispatch(type: string, fields: object = {}): void {
    const event = { type, currentTarget: this, preventDefault() {}, ...fields };
    this.#listeners.get(type.toLowerCase())!.call(this, event);
  }

  listDescendants(): FakeNode[] {
    return this.childNodes.flatMap((child) => [child, ...child.listDescendants()]);
  }
}
