import type { VNode } from "preact";

/** Values that the server's rendering and the browser's boot script pass to `fresh/runtime`. */
export const runtimeValues: {
  /** Id of the build. `asset` adds it to URLs. */
  buildId: string;
  /** Collects the children of `Head` elements during server rendering. */
  collectHead?: (children: VNode[]) => void;
} = { buildId: "none" };
