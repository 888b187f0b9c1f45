import type { OfflineFiles } from "@/lib/offline_files.ts";
import { type ActiveBuild, BUILD_ID_PARAMETER } from "./active_build.ts";
import { isIslandScript } from "./build_manifest.ts";

export const SERVICE_WORKER_URL = "/service-worker.js";

/** Lists the pages and files that a browser caches for offline use, by the URLs that pages request. */
export function listOfflineFiles({ buildId, files, offline }: ActiveBuild): OfflineFiles {
  const addBuildId = (url: string) =>
    files[url]?.isImmutable === false ? `${url}?${BUILD_ID_PARAMETER}=${buildId}` : url;
  const languageFiles = Object.entries(offline.languageFiles)
    .map(([language, urls]) => [language, urls.map(addBuildId)]);
  return {
    build: buildId,
    files: [...Object.keys(files).filter(isIslandScript), ...offline.files.map(addBuildId)],
    pages: offline.pages,
    languageFiles: Object.fromEntries(languageFiles),
  };
}

/**
 * Adds the list of files to the service worker's bundle. The list changes with each build, and so
 * browsers notice the new version.
 */
export function completeServiceWorker(bundle: string, offlineFiles: OfflineFiles): string {
  return `globalThis.offlineFiles = ${JSON.stringify(offlineFiles)};\n${bundle}`;
}
