import assert from "node:assert/strict";
import { type FunctionComponent, h, render } from "preact";
import { act } from "preact/test-utils";
import { FakeNode } from "./fake_node.ts";

/** A part of a text, or a pattern for it. */
type Wanted = string | RegExp;

const STEPS_MAX = 60;

/** A browser that prefers reduced motion, so that scenes advance in steps. */
const BROWSER_GLOBALS = {
  document: {
    createElementNS: (_namespace: string, name: string) => new FakeNode(name),
    createTextNode: (text: unknown) => new FakeNode("#text", String(text)),
  },
  matchMedia: () => ({ matches: true, addEventListener() {} }),
  IntersectionObserver: class {
    observe(): void {}
  },
  requestAnimationFrame: (draw: () => void) => draw(),
  cancelAnimationFrame() {},
  location: { hash: "" },
  history: { replaceState() {} },
};

/** Plays a figure without a browser: uses its controls by name, and reads what it shows. */
export class FigurePlayer {
  readonly #root = new FakeNode("div");

  constructor(figure: FunctionComponent) {
    update(() => render(h(figure, {}), this.#root as unknown as Element));
  }

  /** The reader's task, or the conclusion. */
  get task(): string {
    return readText(this.#listNodes().find((node) => hasClass(node, "scene-task"))!);
  }

  get caption(): string {
    return readText(this.#listNodes().find((node) => hasClass(node, "scene-caption"))!);
  }

  /** The latest captions in order, including those that were shown only for a moment. */
  get captions(): string[] {
    const description = this.#root.listDescendants().find(isDescription)!;
    return description.listDescendants().filter((node) => node.localName === "li").map(readText);
  }

  /** Returns the matching texts, and labels for screen readers. */
  findTexts(wanted: Wanted): string[] {
    return this.#listNodes().flatMap((node) => [
      node.getAttribute("aria-label"),
      node.childNodes.some((child) => child.localName === "#text") ? readText(node) : undefined,
    ]).filter((text) => text !== undefined).filter((text) => matches(text, wanted));
  }

  /** Returns the horizontal positions of the matching texts in the picture. */
  locateTexts(wanted: Wanted): number[] {
    return this.#listNodes()
      .filter((node) => node.localName === "text" && matches(readText(node), wanted)).map(readX);
  }

  /** Returns the places and labels of the messages in the picture. */
  listMessages(): { x: number; y: number; label: string }[] {
    return this.#listNodes().filter((node) => hasClass(node, "scene-message")).map((node) => {
      const [x, y] = node.getAttribute("transform")!.match(/[-\d.]+/g)!.map(Number);
      return { x, y, label: readText(node) };
    });
  }

  /** Returns whether an element has all these CSS classes. */
  hasClasses(...names: readonly string[]): boolean {
    return this.#listNodes().some((node) => names.every((name) => hasClass(node, name)));
  }

  /** Presses the first button that matches each name, without a step in between. */
  press(...names: readonly Wanted[]): void {
    for (const name of names) {
      const button = this.#findControl(name);
      update(() => button.dispatch(button.localName === "input" ? "Change" : "Click"));
    }
  }

  pressInGroup(group: Wanted, name: Wanted): void {
    const parent = this.#listNodes().find((node) =>
      matches(node.getAttribute("aria-label") ?? "", group)
    )!;
    update(() => this.#findControl(name, parent.listDescendants()).dispatch("Click"));
  }

  /** Presses an arrow key on a node's clock: to the right for a positive count. */
  turnClock(node: string, keyCount: number): void {
    this.slide(`Clock of ${node}`, keyCount);
  }

  /** Presses an arrow key on a slider: to the right for a positive count. */
  slide(name: Wanted, keyCount: number): void {
    const slider = this.#findControl(name);
    const key = keyCount > 0 ? "ArrowRight" : "ArrowLeft";
    for (let done = 0; done < Math.abs(keyCount); done++) {
      update(() => slider.dispatch("KeyDown", { key }));
    }
  }

  step(count: number): void {
    for (let done = 0; done < count; done++) this.press("Next step");
  }

  /** Steps until the task matches, and checks the caption at that moment. */
  reachGoal(task: Wanted, caption?: RegExp): void {
    this.#stepUntil(task, () => matches(this.task, task));
    if (caption !== undefined) assert.match(this.caption, caption);
  }

  /** Steps until each text or label has appeared, one after the other. */
  stepUntilShown(...texts: readonly Wanted[]): void {
    for (const text of texts) this.#stepUntil(text, () => this.findTexts(text).length > 0);
  }

  #stepUntil(wanted: Wanted, isThere: () => boolean): void {
    for (let steps = 0; !isThere(); steps++) {
      assert.ok(steps < STEPS_MAX, `${wanted} is not there. Shown: ${this.task} ${this.caption}`);
      this.step(1);
    }
  }

  #findControl(wanted: Wanted, nodes: readonly FakeNode[] = this.#listNodes()): FakeNode {
    const controls = nodes.filter(isEnabledControl);
    const control = controls.find((each) => matches(nameControl(each), wanted));
    assert.ok(control, `${wanted} is not among the controls: ${controls.map(nameControl)}`);
    return control;
  }

  /** Leaves out the figure's description, which gives the lesson away. */
  #listNodes(): FakeNode[] {
    return this.#root.childNodes[0].childNodes.filter((node) => !isDescription(node))
      .flatMap((node) => [node, ...node.listDescendants()]);
  }
}

/** Makes a change and renders its effects. Other tests share the globals, so it restores them. */
function update(change: () => void): void {
  const originals = Object.getOwnPropertyDescriptors(globalThis);
  for (const [name, value] of Object.entries(BROWSER_GLOBALS)) {
    Object.defineProperty(globalThis, name, { value, configurable: true });
  }
  try {
    act(change);
  } finally {
    for (const name of Object.keys(BROWSER_GLOBALS)) {
      if (name in originals) Object.defineProperty(globalThis, name, originals[name]);
      else Reflect.deleteProperty(globalThis, name);
    }
  }
}

function isEnabledControl(node: FakeNode): boolean {
  const role = node.getAttribute("role") ?? node.localName;
  return ["button", "slider", "input"].includes(role) && !node.getAttribute("disabled");
}

function nameControl(control: FakeNode): string {
  const label = control.localName === "input" ? control.parentNode! : control;
  return control.getAttribute("aria-label") ?? readText(label);
}

function isDescription(node: FakeNode): boolean {
  return node.localName === "figcaption";
}

function hasClass(node: FakeNode, name: string): boolean {
  return node.getAttribute("class")?.split(" ").includes(name) === true;
}

function readX(node: FakeNode | null): number {
  if (node === null) return 0;
  const shift = node.getAttribute("transform")?.match(/translate\(([-\d.]+)/)?.[1];
  return Number(node.getAttribute("x") ?? 0) + Number(shift ?? 0) + readX(node.parentNode);
}

function readText(node: FakeNode): string {
  return node.textContent.replace(/\s+/g, " ").trim();
}

function matches(text: string, wanted: Wanted): boolean {
  return typeof wanted === "string" ? text.includes(wanted) : wanted.test(text);
}
