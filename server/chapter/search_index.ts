import MiniSearch from "minisearch";
import { ROOT } from "@/files/root.ts";
import { INDEX_OPTIONS, type Passage, type SearchIndex } from "@/lib/search.ts";

const FOLDER = `${ROOT}/_fresh/content`;

let publicIndex: Promise<SearchIndex> | undefined;

/**
 * Loads the same search index that browsers use, for visitors without JavaScript.
 *
 * @param privateSlugs the private exercises to add.
 */
export function loadSearchIndex(privateSlugs: readonly string[] = []): Promise<SearchIndex> {
  return privateSlugs.length > 0 ? readIndex(privateSlugs) : publicIndex ??= readIndex([]);
}

/** Reads the passages of some private exercises, which the public index lacks. */
export async function readPrivatePassages(slugs: readonly string[]): Promise<Passage[]> {
  const texts = await Promise.all(
    slugs.map((slug) => Deno.readTextFile(`${FOLDER}/exercises/${slug}/passages.json`)),
  );
  return texts.flatMap((text) => JSON.parse(text));
}

async function readIndex(privateSlugs: readonly string[]): Promise<SearchIndex> {
  const json = await Deno.readTextFile(`${FOLDER}/search.json`);
  const index = await MiniSearch.loadJSONAsync(json, INDEX_OPTIONS);
  index.addAll(await readPrivatePassages(privateSlugs));
  return index;
}
