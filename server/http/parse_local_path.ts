/** Origin for parsing paths as URLs. It is never requested. */
const PLACEHOLDER_ORIGIN = "http://site.invalid";

/**
 * Returns path, query and fragment of a URL within this site, as a browser would read it; undefined
 * if it leads elsewhere. Browsers treat `\` as `/`, ignore tabs and line breaks, and read a host
 * after two slashes (https://url.spec.whatwg.org/#concept-basic-url-parser).
 */
export function parseLocalPath(text: string): string | undefined {
  if (!text.startsWith("/")) return undefined;
  const url = URL.parse(text, PLACEHOLDER_ORIGIN);
  if (url === null || url.origin !== PLACEHOLDER_ORIGIN) return undefined;
  // `/.//elsewhere` is a path here, but browsers would read the result as a host.
  return url.pathname.replace(/^\/+/, "/") + url.search + url.hash;
}
