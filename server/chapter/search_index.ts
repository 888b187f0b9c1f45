import MiniSearch from "minisearch";
import { ROOT } from "@/files/root.ts";
import { INDEX_OPTIONS, type SearchIndex } from "@/lib/search.ts";

const INDEX_FILE = `${ROOT}/_fresh/content/search.json`;

let loadedIndex: Promise<SearchIndex> | undefined;

/** Loads the same search index that browsers use, for visitors without JavaScript. */
export function loadSearchIndex(): Promise<SearchIndex> {
  return loadedIndex ??= Deno.readTextFile(INDEX_FILE).then((json) =>
    MiniSearch.loadJSON(json, INDEX_OPTIONS)
  );
}
