import { Fragment, h } from "preact";
import { useContext, useLayoutEffect } from "preact/hooks";
import { ServerContent } from "@/lib/server_content.ts";
import { END_MARKER, START_MARKER, watchLazyIslands } from "./lazy/watch_lazy_islands.ts";

/**
 * Stands for an island that loads only when it is nearly in view: see `server/assets/lazy_island.ts`.
 *
 * On the server it creates that island, and Fresh sends no script for an island that another created. In
 * the browser this component renders nothing, so Preact leaves the server's HTML as it is.
 */
export default function LazyIsland() {
  const content = useContext(ServerContent);
  useLayoutEffect(watchLazyIslands, []);
  if (content === undefined) return null;
  const { createElement, propsJson, url } = content;
  // Comments mark the place, since an element around it would change the layout. The props can be as
  // large as an exercise's files, so they stay text until the island loads.
  return (
    <>
      {createComment(START_MARKER + url)}
      {createElement()}
      {createComment(END_MARKER)}
      {propsJson !== "{}" && <template data-lazy-props={propsJson} />}
    </>
  );
}

function createComment(text: string) {
  return h(Fragment, { UNSTABLE_comment: text } as Record<string, unknown>);
}
