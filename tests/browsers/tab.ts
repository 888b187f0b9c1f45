import type { Browser } from "./browser.ts";
import { poll } from "./wait.ts";

/** WebDriver's code for the Control key. */
const CONTROL = "\uE009";

/** Uses a page as a reader does. Elements are named by a selector and a pattern for their text. */
export class Tab {
  constructor(readonly browser: Browser) {}

  /** Calls a function in the page. Its arguments and its result must be JSON. */
  async call<Values extends unknown[], Result>(
    body: (...values: Values) => Result,
    ...values: Values
  ): Promise<Awaited<Result>> {
    const call = `(${body})(...${JSON.stringify(values)})`;
    const json = await this.browser.evaluate(`(async () => JSON.stringify([await ${call}]))()`);
    return JSON.parse(json)[0];
  }

  /** Waits for a visible element, scrolls to it, and returns its text. */
  async read(selector: string, pattern = /(?:)/): Promise<string> {
    return (await this.#waitFor(selector, pattern, false)).text;
  }

  /** Waits until the mouse can reach an element, and clicks it. */
  async click(selector: string, pattern = /(?:)/): Promise<void> {
    const { x, y } = await this.#waitFor(selector, pattern, true);
    await this.browser.perform({
      type: "pointer",
      id: "mouse",
      actions: [
        { type: "pointerMove", x, y },
        { type: "pointerDown", button: 0 },
        { type: "pointerUp", button: 0 },
      ],
    });
  }

  pressControlAnd(key: string): Promise<void> {
    return this.browser.perform({
      type: "key",
      id: "keyboard",
      actions: [
        ...[CONTROL, key].map((value) => ({ type: "keyDown", value })),
        ...[key, CONTROL].map((value) => ({ type: "keyUp", value })),
      ],
    });
  }

  /** Puts a text onto the clipboard, by copying it from a text field. */
  async writeClipboard(text: string): Promise<void> {
    await this.call(addTextField, text);
    await this.click("#clipboard");
    await this.pressControlAnd("a");
    await this.pressControlAnd("x");
    await poll(() => this.call(takeTextField, true), "the text to be cut");
  }

  /** Returns the text on the clipboard, by pasting it into a text field. */
  async readClipboard(): Promise<string> {
    await this.call(addTextField, "");
    await this.click("#clipboard");
    await this.pressControlAnd("v");
    return await poll(() => this.call(takeTextField, false), "the text to be pasted");
  }

  async #waitFor(selector: string, pattern: RegExp, isForMouse: boolean): Promise<FoundElement> {
    try {
      const find = () => this.call(findElement, selector, pattern.source, isForMouse);
      return await poll(find, `${selector} with ${pattern}`);
    } catch (cause) {
      const text = await this.call(() => document.body.innerText);
      throw new Error(`The page says: ${text}`, { cause });
    }
  }
}

interface FoundElement {
  readonly text: string;
  readonly x: number;
  readonly y: number;
}

// ---- Functions that run in the page -----------------------------------------------------------

async function findElement(
  selector: string,
  pattern: string,
  isForMouse: boolean,
): Promise<FoundElement | undefined> {
  const readText = (each: Element) => each instanceof HTMLElement ? each.innerText.trim() : "";
  const element = [...document.querySelectorAll(selector)]
    .find((each) => each.checkVisibility() && new RegExp(pattern).test(readText(each)));
  if (element === undefined) return;
  element.scrollIntoView({ block: "center", behavior: "instant" });
  const box = element.getBoundingClientRect();
  const x = Math.round(box.x + box.width / 2);
  const y = Math.round(box.y + box.height / 2);
  if (isForMouse) {
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    const hasMoved = element.getBoundingClientRect().y !== box.y;
    if (hasMoved || element.matches(":disabled")) return;
    const target = element.closest('[role="button"]') ?? element;
    if (!target.contains(document.elementFromPoint(x, y))) return;
  }
  return { text: readText(element), x, y };
}

function addTextField(value: string): void {
  const field = Object.assign(document.createElement("textarea"), { id: "clipboard", value });
  Object.assign(field.style, { position: "fixed", inset: "50% auto auto 50%", zIndex: "1000" });
  document.body.append(field);
}

/** Removes the field and returns its text, once it is empty or filled as expected. */
function takeTextField(isEmpty: boolean): string | undefined {
  const field = document.querySelector<HTMLTextAreaElement>("#clipboard")!;
  if ((field.value === "") !== isEmpty) return;
  field.remove();
  return field.value;
}
