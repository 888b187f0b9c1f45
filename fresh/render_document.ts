import { type ComponentChildren, Fragment, type FunctionComponent, h, type VNode } from "preact";
import { jsxTemplate } from "preact/jsx-runtime";
import { renderToString } from "preact-render-to-string";
import type { BuildCache } from "./build_cache.ts";
import { beginRender, BootScript, HeadContent, type RenderState } from "./render_hooks.ts";

export interface RenderedDocument {
  readonly html: string;
  readonly nonce: string;
  /** URLs of modules that the page imports immediately. */
  readonly preloads: readonly string[];
}

/**
 * Renders a page, and then the app wrapper around it. This order lets the wrapper include the
 * contents of the page's `Head` elements, and the script for its islands.
 */
export async function renderDocument(options: {
  readonly content: ComponentChildren;
  readonly wrap: (Component: FunctionComponent) => Promise<VNode | Response | null>;
  readonly build: BuildCache;
  readonly pathname: string;
}): Promise<RenderedDocument | Response> {
  const { build, pathname } = options;
  const { state, withState } = beginRender(build, pathname);
  const pageHtml = withState(() => renderToString(h(Fragment, null, options.content)));
  const wrappedPage = await options.wrap(() => rawHtml(pageHtml));
  if (wrappedPage instanceof Response) return wrappedPage;
  const html = withState(() => {
    const wrapped = wrappedPage === null ? pageHtml : renderToString(wrappedPage);
    return completeDocument(state, wrapped);
  });
  const urls = [...state.islands].map(({ url }) => url);
  const preloads = state.islands.size > 0 ? [build.manifest.clientEntry, ...urls] : [];
  return { html: `<!DOCTYPE html>${html}`, nonce: state.nonce, preloads };
}

/** Adds html, head and body elements if the app wrapper did not render them. */
function completeDocument(state: RenderState, html: string): string {
  let node: VNode = rawHtml(html);
  if (state.hasHtml) return html;
  if (!state.hasBody) node = h("body", null, node, h(BootScript, null)) as VNode;
  if (!state.hasHead) {
    const head = h("head", null, h("meta", { charset: "utf-8" }), h(HeadContent, null));
    node = h(Fragment, null, head, node) as VNode;
  }
  return renderToString(h("html", null, node));
}

function rawHtml(html: string): VNode {
  return jsxTemplate([html]) as unknown as VNode;
}
