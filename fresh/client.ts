/** Code for the browser, which finds the islands that the server marked, and hydrates them. */
import { type ComponentType, h, hydrate } from "preact";
import { runtimeValues } from "./shared.ts";

/** Hydrates the page's islands. Called by the script at the end of the page, with the props as JSON. */
export function boot(
  islands: Record<string, ComponentType>,
  propsJson: string,
  buildId: string,
): void {
  runtimeValues.buildId = buildId;
  const props = JSON.parse(propsJson) as Record<string, unknown>[];
  for (const { name, index, start, end } of findMarkedIslands()) {
    hydrate(h(islands[name], props[index]), fragmentBetween(start, end));
  }
}

interface MarkedIsland {
  readonly name: string;
  readonly index: number;
  readonly start: Comment;
  readonly end: Comment;
}

/**
 * Finds the comments `frsh:island:NAME:INDEX:KEY` and `/frsh:island`, which the server writes
 * before and after each island. Like Fresh, it skips islands between the comments of another.
 */
function findMarkedIslands(): MarkedIsland[] {
  const markedIslands: MarkedIsland[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_COMMENT);
  const openIslands: Omit<MarkedIsland, "end">[] = [];
  while (walker.nextNode()) {
    const comment = walker.currentNode as Comment;
    if (comment.data.startsWith("frsh:island:")) {
      const [, , name, index] = comment.data.split(":");
      openIslands.push({ name, index: Number(index), start: comment });
    } else if (comment.data === "/frsh:island") {
      if (openIslands.length === 1) markedIslands.push({ ...openIslands[0], end: comment });
      openIslands.pop();
    }
  }
  return markedIslands;
}

/**
 * Returns an object that Preact can use as a parent element for the nodes between the two markers.
 */
function fragmentBetween(start: Comment, end: Comment): Element {
  const parent = start.parentNode as Element;
  const listNodes = () => {
    const nodesBetween: ChildNode[] = [];
    for (let node = start.nextSibling; node !== null && node !== end; node = node.nextSibling) {
      nodesBetween.push(node);
    }
    return nodesBetween;
  };
  return {
    nodeType: 1,
    namespaceURI: parent.namespaceURI,
    get firstChild() {
      return listNodes()[0] ?? null;
    },
    get childNodes() {
      return listNodes();
    },
    insertBefore: (node: Node, before: Node | null) => parent.insertBefore(node, before ?? end),
  } as unknown as Element;
}
