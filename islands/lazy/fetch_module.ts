/** Matches static imports, which the bundler writes at the top of a module. */
const IMPORT_PATTERN = /import(?:[\w$*{},\s]*from)?\s*"([^"]+)";?\s*/y;

/** Imports of each module by URL, for modules that are loaded or loading. */
const importsByUrl = new Map<string, Promise<readonly string[]>>();

/**
 * Fetches a module and all its imports, so that `import()` finds them in the browser's cache.
 *
 * Some browsers remember a failed `import()`, and do not try the same URL again until the page is
 * reloaded. `fetch` can be repeated.
 *
 * @throws TypeError if the network fails or the server responds with an error.
 */
export async function fetchModule(url: string): Promise<void> {
  const seenUrls = new Set([url]);
  for (let nextUrls = [url]; nextUrls.length > 0;) {
    const imported = (await Promise.all(nextUrls.map(importsOf))).flat();
    nextUrls = [...new Set(imported)].filter((each) => !seenUrls.has(each));
    for (const each of nextUrls) seenUrls.add(each);
  }
}

function importsOf(url: string): Promise<readonly string[]> {
  const imports = importsByUrl.get(url) ?? fetchImports(url);
  importsByUrl.set(url, imports);
  imports.catch(() => importsByUrl.delete(url));
  return imports;
}

async function fetchImports(url: string): Promise<readonly string[]> {
  const response = await fetch(url);
  if (!response.ok) throw new TypeError(`Cannot fetch ${url}: status ${response.status}`);
  return readImports(await response.text()).map((specifier) => new URL(specifier, url).href);
}

function readImports(source: string): string[] {
  const urls: string[] = [];
  IMPORT_PATTERN.lastIndex = 0;
  for (
    let match = IMPORT_PATTERN.exec(source);
    match !== null;
    match = IMPORT_PATTERN.exec(source)
  ) {
    urls.push(match[1]);
  }
  return urls;
}
