import {
  type ComponentType,
  Fragment,
  type FunctionComponent,
  h,
  isValidElement,
  options,
  type VNode,
} from "preact";
import type { BuildCache, Island } from "./build_cache.ts";
import { runtimeValues } from "./shared.ts";

/** State while a page is rendered. */
export interface RenderState {
  readonly build: BuildCache;
  readonly pathname: string;
  readonly nonce: string;
  readonly islands: Set<Island>;
  readonly islandProps: unknown[];
  /** Elements whose components are being rendered, the innermost one last. */
  readonly openComponents: VNode[];
  /** Elements inside `Head` by key: the last one wins. */
  readonly head: Map<string, VNode>;
  hasHtml: boolean;
  hasHead: boolean;
  hasBody: boolean;
  hasBootScript: boolean;
}

/** State of the current rendering. One variable is enough, since rendering is synchronous. */
let currentRender: RenderState | undefined;

export function beginRender(build: BuildCache, pathname: string): {
  state: RenderState;
  withState: <Result>(render: () => Result) => Result;
} {
  const state: RenderState = {
    build,
    pathname,
    nonce: crypto.randomUUID().replaceAll("-", ""),
    islands: new Set(),
    islandProps: [],
    openComponents: [],
    head: new Map(),
    hasHtml: false,
    hasHead: false,
    hasBody: false,
    hasBootScript: false,
  };
  const withState = <Result>(render: () => Result): Result => {
    const previousRender = currentRender;
    currentRender = state;
    try {
      return render();
    } finally {
      currentRender = previousRender;
    }
  };
  return { state, withState };
}

runtimeValues.collectHead = (children) => {
  for (const child of children) currentRender?.head.set(headKey(child), child);
};

/**
 * Returns a key for an element inside `Head`. Of elements with the same key, only the last one is
 * kept: the title of a page replaces that of the app.
 */
function headKey(vnode: VNode): string {
  if (vnode.key !== null && vnode.key !== undefined) return String(vnode.key);
  const props = vnode.props as Record<string, unknown>;
  if (vnode.type === "title") return "title";
  const { children: _children, content, ...rest } = props;
  const identifyingProps = vnode.type === "meta" ? rest : { ...rest, content };
  return `${String(vnode.type)} ${JSON.stringify(Object.entries(identifyingProps).sort())}`;
}

/**
 * Elements that an island created, itself or through its components. As in Fresh, only these are
 * nested in it: an element's position in the page does not count.
 */
const nestedElements = new WeakSet<VNode>();
/** Elements that the render hook `__b` has already processed. */
const patchedElements = new WeakSet<VNode>();

/**
 * Adds one of Preact's hooks: `vnode` runs when an element is created, `__b` before it is rendered,
 * and `diffed` afterward. The minified name is the same in all builds of Preact.
 */
function addHook(
  name: "vnode" | "__b" | "diffed",
  hook: (vnode: VNode, state: RenderState) => void,
): void {
  const hooks = options as Record<typeof name, ((vnode: VNode) => void) | undefined>;
  const previousHook = hooks[name];
  hooks[name] = (vnode) => {
    if (currentRender !== undefined) hook(vnode, currentRender);
    previousHook?.(vnode);
  };
}

addHook("vnode", (vnode, { build, openComponents }) => {
  const creator = openComponents.at(-1);
  if (creator === undefined || typeof vnode.type !== "function") return;
  if (build.islands.has(creator.type) || nestedElements.has(creator)) nestedElements.add(vnode);
});
addHook("__b", (vnode, state) => {
  if (typeof vnode.type === "function" && vnode.type !== Fragment) state.openComponents.push(vnode);
  if (patchedElements.has(vnode)) return;
  if (typeof vnode.type === "function") wrapIsland(vnode, state);
  else if (typeof vnode.type === "string") patchElement(vnode, state);
});
addHook("diffed", (vnode, { openComponents }) => {
  if (openComponents.at(-1) === vnode) openComponents.pop();
});

function wrapIsland(vnode: VNode, state: RenderState): void {
  const component = vnode.type as ComponentType;
  const island = state.build.islands.get(component);
  // A nested island needs no markers or script, since it is hydrated with its creator.
  if (island === undefined || nestedElements.has(vnode)) return;
  vnode.type = (props: Record<string, unknown>) => {
    const element = h(component, props);
    patchedElements.add(element);
    return h(
      Fragment,
      null,
      htmlComment(`frsh:island:${island.name}:${registerIsland(state, island, props)}:`),
      element,
      htmlComment("/frsh:island"),
    );
  };
}

function registerIsland(
  state: RenderState,
  island: Island,
  props: Record<string, unknown>,
): number {
  for (const [name, value] of Object.entries(props)) {
    if (!isJson(value)) {
      throw new TypeError(`Island ${island.name} got a prop "${name}" that is not JSON`);
    }
  }
  state.islands.add(island);
  return state.islandProps.push(props) - 1;
}

function isJson(value: unknown): boolean {
  if (value === null || value === undefined) return true;
  if (typeof value === "number") return Number.isFinite(value);
  if (typeof value === "string" || typeof value === "boolean") return true;
  if (Array.isArray(value)) return value.every(isJson);
  if (typeof value !== "object" || isValidElement(value)) return false;
  const prototype = Object.getPrototypeOf(value);
  return (prototype === Object.prototype || prototype === null) &&
    Object.values(value).every(isJson);
}

function htmlComment(text: string): VNode {
  return h(Fragment, { UNSTABLE_comment: text } as Record<string, unknown>) as VNode;
}

function patchElement(vnode: VNode, state: RenderState): void {
  const props = vnode.props as Record<string, unknown>;
  const append = (Last: FunctionComponent) => {
    const child = h(Last, null);
    vnode.props = { ...props, children: [props.children, child] } as typeof vnode.props;
    patchedElements.add(vnode);
  };
  if (vnode.type === "html") state.hasHtml = true;
  if (vnode.type === "head") {
    state.hasHead = true;
    append(HeadContent);
  }
  if (vnode.type === "body") {
    state.hasBody = true;
    append(BootScript);
  }
  if (vnode.type === "title" && state.head.has("title")) {
    vnode.type = Fragment as unknown as string;
    vnode.props = { children: null };
  }
  if ((vnode.type === "script" || vnode.type === "style") && !props.nonce) {
    props.nonce = state.nonce;
  }
  if (vnode.type === "a" && !("aria-current" in props)) markCurrentLink(props, state.pathname);
}

/** Marks links to the current page, and to pages above it. */
function markCurrentLink(props: Record<string, unknown>, pathname: string): void {
  const { href } = props;
  if (typeof href !== "string" || !href.startsWith("/")) return;
  const target = new URL(href, "http://localhost").pathname;
  if (target === pathname) {
    props["data-current"] = "true";
    props["aria-current"] = "page";
  } else if (target === "/" || pathname.startsWith(`${target}/`)) {
    props["data-ancestor"] = "true";
    props["aria-current"] = "true";
  }
}

/** Renders the contents of the page's `Head` elements. */
export function HeadContent(): VNode | null {
  const nodes = [...(currentRender?.head.values() ?? [])];
  for (const node of nodes) patchedElements.add(node);
  return nodes.length === 0 ? null : h(Fragment, null, nodes) as VNode;
}

/** Renders the script that hydrates the page's islands. Pages without islands have none. */
export function BootScript(): VNode | null {
  if (
    currentRender === undefined || currentRender.hasBootScript || currentRender.islands.size === 0
  ) return null;
  currentRender.hasBootScript = true;
  const islands = [...currentRender.islands];
  const imports = islands.map(({ name, url }) => `import ${name} from ${JSON.stringify(url)};`);
  const names = islands.map(({ name }) => name).join();
  // Escape "<", so that no text from a learner can end the script or start a comment.
  const props = JSON.stringify(JSON.stringify(currentRender.islandProps)).replaceAll(
    "<",
    "\\u003c",
  );
  const code = `import { boot } from ${JSON.stringify(currentRender.build.manifest.clientEntry)};` +
    `${imports.join("")}boot({${names}},${props},${
      JSON.stringify(currentRender.build.manifest.buildId)
    });`;
  const { nonce } = currentRender;
  return h("script", { type: "module", nonce, dangerouslySetInnerHTML: { __html: code } }) as VNode;
}
