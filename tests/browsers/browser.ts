/** The commands that both WebDriver and WebDriver BiDi have, for a browser with one tab. */
export interface Browser {
  /** Opens an address, and waits until the page has loaded. */
  goto(url: string): Promise<void>;
  /** Evaluates an expression in the page. Its value must be a string, or a promise of one. */
  evaluate(expression: string): Promise<string>;
  /** Uses the mouse or the keyboard: https://www.w3.org/TR/webdriver2/#actions */
  perform(source: InputSource): Promise<void>;
  /** Sets the size of the page, in pixels. */
  resize(width: number, height: number): Promise<void>;
  close(): Promise<void>;
}

export interface InputSource {
  readonly type: "pointer" | "key";
  readonly id: string;
  readonly actions: readonly Readonly<Record<string, unknown>>[];
}
