import { type ContainerNode, h, hydrate } from "preact";
import { loadModule } from "./load_module.ts";
import { loadWhenNear } from "./load_when_near.ts";

/** Start of the comment before a lazy island. The URL of its script follows. */
export const START_MARKER = "lazy:";
/** The comment after a lazy island. */
export const END_MARKER = "/lazy";

/** The HTML that the server rendered for a lazy island. */
interface Place {
  readonly url: string;
  readonly elements: readonly Element[];
  readonly end: Comment;
}

let isWatching = false;

/** Hydrates each of the page's lazy islands when it is nearly in view. Later calls do nothing. */
export function watchLazyIslands(): void {
  if (isWatching) return;
  isWatching = true;
  const comments = document.createTreeWalker(document.body, NodeFilter.SHOW_COMMENT);
  while (comments.nextNode()) {
    const comment = comments.currentNode as Comment;
    if (comment.data.startsWith(START_MARKER)) hydrateWhenNear(findPlace(comment));
  }
}

function findPlace(start: Comment): Place {
  const elements: Element[] = [];
  let node = start.nextSibling!;
  for (; !(node instanceof Comment && node.data === END_MARKER); node = node.nextSibling!) {
    if (node instanceof Element) elements.push(node);
  }
  return { url: start.data.slice(START_MARKER.length), elements, end: node };
}

function hydrateWhenNear(place: Place): void {
  loadWhenNear(place.elements, async () => {
    const repeatClick = rememberClick(place.elements);
    const { default: Island } = await loadModule(() => import(place.url), place.url);
    hydrate(h(Island, readProps(place)), createContainer(place));
    repeatClick();
  });
}

/**
 * Remembers the last click on a button of an island that is still loading. Returns a function that
 * repeats it.
 */
function rememberClick(elements: readonly Element[]): () => void {
  const stopRemembering = new AbortController();
  let button: Element | null = null;
  for (const element of elements) {
    element.addEventListener("click", ({ target }) => {
      button = (target as Element).closest("button[type=button], [role=button]");
    }, { signal: stopRemembering.signal });
  }
  return () => {
    stopRemembering.abort();
    button?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  };
}

function readProps({ end }: Place): Record<string, unknown> {
  const next = end.nextSibling;
  return JSON.parse(next instanceof HTMLTemplateElement && next.dataset.lazyProps || "{}");
}

/** Returns a stand-in for the island's parent, in which Preact sees only the island's own elements. */
function createContainer({ elements, end }: Place): ContainerNode {
  const parent = end.parentElement!;
  return {
    nodeType: parent.nodeType,
    parentNode: parent,
    firstChild: elements[0],
    childNodes: elements,
    insertBefore: (node, before) => parent.insertBefore(node as Node, before as Node ?? end),
    appendChild: (node) => parent.insertBefore(node as Node, end),
    removeChild: (node) => parent.removeChild(node as Node),
  };
}
