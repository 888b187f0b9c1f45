import { type ComponentChild, createContext } from "preact";

/** The island that a `LazyIsland` stands for, with its props and the URL of its script. */
export interface LazyContent {
  readonly createElement: () => ComponentChild;
  readonly propsJson: string;
  readonly url: string;
}

/**
 * Passes an island to `LazyIsland` on the server, since props cannot hold a component. It is undefined
 * in the browser.
 */
export const ServerContent = createContext<LazyContent | undefined>(undefined);
