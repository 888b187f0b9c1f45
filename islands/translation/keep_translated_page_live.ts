/**
 * A browser that translates a page changes the nodes that Preact has rendered. Chrome merges texts,
 * and replaces them with `<font>` elements. Firefox spreads a translation over the first texts of a
 * paragraph, and drops the others. Both reorder and copy inline elements. Preact would go on
 * updating nodes that have left the page.
 *
 * So on a translated page, each paragraph that a rendering changes is written again in English. The
 * browser then translates it again. All other paragraphs keep their translation.
 */
import { type ContainerNode, type Options, options, type VNode } from "preact";

/** The fields of a rendered element. Their minified names are the same in all of Preact 11. */
interface Rendered extends Pick<VNode, "type"> {
  readonly props: unknown;
  /** Parent. */
  readonly __: Rendered | null;
  /** Children. */
  readonly __k: readonly (Rendered | null)[] | null;
  /** DOM node. */
  readonly __e: Element;
}

interface RenderHooks extends Options {
  /** Called by `render` and `hydrate`. */
  __?(root: VNode, container: ContainerNode & { readonly __k?: Rendered }): void;
  /** Called before a component renders. */
  __r?(component: Rendered): void;
  /** Called after a rendering has changed the page. */
  __c?(root: Rendered, queue: unknown): void;
}

/** A child of an element: adjacent texts count as one. */
type Part = string | Rendered;

/** The state of each element before its latest rendering: see `describe`. */
const earlierStates = new WeakMap<Element, readonly unknown[]>();
let isTranslated = false;

/** Installs the hooks. Until the page is translated, they only look for the signs of that. */
export function keepTranslatedPageLive(): void {
  const hooks: RenderHooks = options;
  const { __: onRoot, __r: onRender, __c: onCommit } = hooks;
  hooks.__ = (root, container) => {
    if (container.__k && noticeTranslation()) remember(container.__k);
    onRoot?.(root, container);
  };
  hooks.__r = (component) => {
    // Only the component that starts a rendering still has its earlier children.
    if (component.__k && noticeTranslation()) remember(findHost(component));
    onRender?.(component);
  };
  hooks.__c = (root, queue) => {
    if (isTranslated) rewriteChanges(findHost(root));
    onCommit?.(root, queue);
  };
}

/** Chrome and Firefox change the page's language. Edge and extensions only mark the texts. */
function noticeTranslation(): boolean {
  if (isTranslated) return true;
  isTranslated = document.documentElement.lang !== "en" ||
    document.querySelector("font, [_msttexthash]") !== null;
  if (isTranslated) {
    const { insertBefore } = Node.prototype;
    // Preact may insert before a node that has left. `rewrite` corrects the order afterward.
    Node.prototype.insertBefore = function <Child extends Node>(child: Child, next: Node | null) {
      return insertBefore.call(this, child, next?.parentNode === this ? next : null) as Child;
    };
    // `moveBefore` would also refuse to bring back a node that has left.
    Object.assign(Element.prototype, { moveBefore: Node.prototype.insertBefore });
  }
  return isTranslated;
}

/** Returns the nearest element around a component, or else the root of its island. */
function findHost(vnode: Rendered): Rendered {
  return typeof vnode.type === "string" || vnode.__ === null ? vnode : findHost(vnode.__);
}

function listParts({ __k: children }: Rendered, parts: Part[] = []): Part[] {
  for (const child of children ?? []) {
    if (child === null) continue;
    if (typeof child.type === "function") listParts(child, parts);
    else if (child.type !== null) parts.push(child);
    else parts.push((typeof parts.at(-1) === "string" ? parts.pop() : "") + String(child.props));
  }
  return parts;
}

function toNode(part: Part): string | Element {
  return typeof part === "string" ? part : part.__e;
}

/**
 * Returns an element's children, and its texts on the page. Those are needed since Preact writes a
 * 0 again in every rendering, also over a translation.
 */
function describe({ childNodes }: Element, parts: readonly Part[]): unknown[] {
  return [...parts.map(toNode), Array.from(childNodes, (node) => node.nodeValue).join("")];
}

function remember(vnode: Rendered): void {
  const parts = listParts(vnode);
  if (typeof vnode.type === "string") earlierStates.set(vnode.__e, describe(vnode.__e, parts));
  for (const part of parts) if (typeof part !== "string") remember(part);
}

/**
 * Rewrites the elements whose children have changed, and returns whether there were any. A change
 * inside a sentence rewrites all of it, since a translation moves words between its elements.
 */
function rewriteChanges(vnode: Rendered, isForced = false): boolean {
  const parts = listParts(vnode);
  const nodes = parts.map(toNode);
  const earlier = typeof vnode.type === "string" ? earlierStates.get(vnode.__e) : undefined;
  const elements = parts.filter((part) => typeof part !== "string");
  const hasInnerChange = elements.filter((each) => rewriteChanges(each, isForced)).length > 0;
  // A new element is as Preact has made it.
  if (earlier === undefined) return hasInnerChange;
  const state = describe(vnode.__e, parts);
  const hasOwnChange = state.length !== earlier.length ||
    state.some((each, index) => each !== earlier[index]);
  const isSentence = nodes.some((node) => typeof node === "string" && /\p{L}/u.test(node));
  const hasChange = hasOwnChange || hasInnerChange;
  if (isSentence && hasChange && !isForced) elements.forEach((each) => rewriteChanges(each, true));
  // An element without children may hold HTML from the server.
  if (hasOwnChange || (isForced && nodes.length > 0) || (isSentence && hasChange)) {
    rewrite(vnode.__e, nodes);
  }
  // The translation of a sentence does not depend on the code or the values in it.
  return hasChange && !vnode.__e.matches("code, .notranslate");
}

/** Gives an element its children. It moves as few as possible, since that would take their focus. */
function rewrite(element: Element, nodes: readonly (string | Element)[]): void {
  // A `div` is an editor, which we have put there ourselves.
  const isStray = (child: ChildNode): boolean =>
    !nodes.includes(child as Element) && child.nodeName !== "DIV";
  for (const child of [...element.childNodes].filter(isStray)) child.remove();
  let next = element.firstChild;
  for (const node of nodes) {
    if (node === next) next = next.nextSibling;
    else element.insertBefore(typeof node === "string" ? new Text(node) : node, next);
  }
}
