import type { OfflineFiles } from "@/lib/offline_files.ts";

/** The content of `_fresh/manifest.json`, which `deno task build` writes. */
export interface BuildManifest {
  /** Identifies the build. `asset` adds it to URLs. */
  readonly buildId: string;
  /** The URL of the script that hydrates islands. */
  readonly clientEntry: string;
  /** URLs of the islands' modules, by path of the source file. */
  readonly islands: Readonly<Record<string, string>>;
  /** Files to serve, by URL path. */
  readonly files: Readonly<Record<string, BuiltFile>>;
  readonly offline: OfflineList;
  /** The exercises that only some visitors may see. */
  readonly privateSlugs: readonly string[];
}

export interface BuiltFile {
  /** Path relative to the project's folder. */
  readonly path: string;
  readonly hash: string;
  readonly contentType: string;
  /** True if the URL contains a hash of the content, so that browsers may cache it forever. */
  readonly isImmutable: boolean;
  /** Set if the file is only for visitors who may see this private exercise. */
  readonly privateSlug?: string;
}

/** URLs to cache for offline use. The server adds the build's id and the islands' scripts. */
export type OfflineList = Omit<OfflineFiles, "build">;

/** Returns whether a URL belongs to the scripts of islands, which Fresh's own build can replace. */
export function isIslandScript(url: string): boolean {
  return url.startsWith("/_fresh/");
}
