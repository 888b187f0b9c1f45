import { type ComponentChildren, Fragment, options, type VNode } from "preact";
import { cleanText } from "@/lib/control_characters.ts";

/** Elements whose text is data, which a form or a script must get unchanged. */
const RAW_TAGS = new Set<unknown>(["textarea", "script", "style"]);
/** Attributes that a browser shows or reads aloud. */
const SHOWN_ATTRIBUTES = ["title", "aria-label", "alt", "placeholder", "label"] as const;

type Props = Partial<Record<typeof SHOWN_ATTRIBUTES[number], unknown>> & {
  children?: ComponentChildren;
};

/**
 * Passes all text that Preact renders through `cleanText`, on the server and in the browser. Call it
 * once in each bundle, before any rendering.
 */
export function cleanRenderedText(): void {
  const onVNode = options.vnode;
  options.vnode = (vnode) => {
    const { type, props } = vnode as VNode<Props>;
    if (typeof type === "string" || type === Fragment) cleanProps(type, props);
    onVNode?.(vnode);
  };
}

function cleanProps(type: unknown, props: Props): void {
  if (props.children !== undefined && !RAW_TAGS.has(type)) {
    props.children = cleanChildren(props.children);
  }
  for (const name of SHOWN_ATTRIBUTES) {
    const text = props[name];
    if (typeof text === "string") props[name] = cleanText(text);
  }
}

function cleanChildren(children: ComponentChildren): ComponentChildren {
  if (typeof children === "string") return cleanText(children);
  return Array.isArray(children) ? children.map(cleanChildren) : children;
}
