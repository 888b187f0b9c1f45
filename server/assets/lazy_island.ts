import { type ComponentType, type FunctionComponent, h } from "preact";
import { ServerContent } from "@/islands/lazy/server_content.ts";
import LazyIsland from "@/islands/LazyIsland.tsx";
import { getActiveBuild } from "./active_build.ts";

/**
 * Returns a component that renders an island, but loads its script only when it is nearly in view.
 * Figures and exercises in a section are many and large, and most readers do not see all of them.
 *
 * @param Island must render elements, not bare text, and take only JSON as props.
 * @param path of the island's file, such as `islands/figures/WhoKnew.tsx`.
 */
export function lazyIsland<Props extends Record<string, unknown>>(
  Island: ComponentType<Props>,
  path: string,
): FunctionComponent<Props> {
  return (props) => {
    const url = getActiveBuild().islands[path];
    if (url === undefined) throw new Error(`Cannot load ${path} lazily: it is not an island`);
    const value = { Island: Island as ComponentType, props, url };
    return h(ServerContent.Provider, { value }, h(LazyIsland, null));
  };
}
