/**
 * The part of `fresh/runtime` that islands, components and routes use, on the server and in the
 * browser.
 */
import { type ComponentChildren, isValidElement, toChildArray } from "preact";
import { runtimeValues } from "./shared.ts";

const BUILD_ID_PARAMETER = "__frsh_c";

/** Adds the build id to a path below `/`, so that browsers may cache it forever. */
export function asset(path: string): string {
  if (!path.startsWith("/") || path.startsWith("//")) return path;
  const url = new URL(path, "http://localhost");
  if (url.searchParams.has(BUILD_ID_PARAMETER)) return path;
  url.searchParams.set(BUILD_ID_PARAMETER, runtimeValues.buildId);
  return url.pathname + url.search + url.hash;
}

export interface HeadProps {
  children?: ComponentChildren;
}

/** Adds its children to the document's head. Works only during server rendering. */
export function Head({ children }: HeadProps): null {
  runtimeValues.collectHead?.(toChildArray(children).filter(isValidElement));
  return null;
}
