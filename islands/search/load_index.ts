import MiniSearch from "minisearch";
import { asset } from "fresh/runtime";
import { INDEX_OPTIONS, type Passage, type SearchIndex } from "@/lib/search.ts";
import { download } from "../lazy/download.ts";
import { sendRequest } from "../request/send_request.ts";

/** Time after which the search begins without the private exercises. */
const PRIVATE_WAIT_MS_MAX = 3_000;

let loadedIndex: Promise<SearchIndex> | undefined;

/** Loads the search index once. After that, searching needs no network. */
export function loadSearchIndex(): Promise<SearchIndex> {
  return loadedIndex ??= readIndex();
}

async function readIndex(): Promise<SearchIndex> {
  const [file, passages] = await Promise.all([
    download(asset("/search.json")),
    fetchPrivatePassages(),
  ]);
  const index = MiniSearch.loadJSON(await file.text(), INDEX_OPTIONS);
  // After a new build, the cached index may have an exercise that is now private.
  index.addAll(passages.filter(({ id }) => !index.has(id)));
  return index;
}

/** Returns none without a network, where only the public index is cached. */
async function fetchPrivatePassages(): Promise<Passage[]> {
  try {
    const signal = AbortSignal.timeout(PRIVATE_WAIT_MS_MAX);
    return await sendRequest<Passage[]>("/api/search", { signal });
  } catch {
    return [];
  }
}
