import { type ComponentType, type FunctionComponent, h, isValidElement } from "preact";
import LazyIsland from "@/islands/LazyIsland.tsx";
import { ServerContent } from "@/lib/server_content.ts";
import { getActiveBuild } from "./active_build.ts";

/**
 * Returns a component that renders an island, but loads its script only when it is nearly in view.
 * Figures and exercises in a section are many and large, and most readers do not see all of them.
 *
 * @param Island must render elements, not bare text, and take only JSON as props.
 * @param path of the island's file, such as `islands/figures/WhoKnew.tsx`.
 */
export function lazyIsland<Props extends object>(
  Island: ComponentType<Props>,
  path: string,
): FunctionComponent<Props> {
  return (props) => {
    const url = getActiveBuild().islands[path];
    if (url === undefined) throw new Error(`Cannot load ${path} lazily: it is not an island`);
    const propsJson = stringifyProps(props, path);
    // `LazyIsland` must create the element. If we did, Fresh would load its script with the page.
    const value = { createElement: () => h(Island, props), propsJson, url };
    return h(ServerContent.Provider, { value }, h(LazyIsland, null));
  };
}

/** @throws TypeError for a value that JSON would change, since the browser would get other props. */
function stringifyProps(props: object, path: string): string {
  return JSON.stringify(props, function (this: Record<string, unknown>, key, value) {
    // `value` is the result of `toJSON`, which would hide a date.
    if (survivesJson(this[key])) return value;
    throw new TypeError(`Cannot load ${path} lazily: "${key}" in its props is not JSON`);
  });
}

function survivesJson(value: unknown): boolean {
  if (typeof value === "number") return Number.isFinite(value);
  if (typeof value !== "object") return ["string", "boolean", "undefined"].includes(typeof value);
  if (value === null || Array.isArray(value)) return true;
  return !isValidElement(value) && [Object.prototype, null].includes(Object.getPrototypeOf(value));
}
