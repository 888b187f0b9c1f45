import { asset } from "fresh/runtime";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { downloadOnce, keepTrying } from "../lazy/download.ts";
import { keepPage } from "../offline/cache_course.ts";
import { cacheImage, readCachedImage } from "../offline/image_cache.ts";

/** Content of `/images/<language>.json`: where the compressed image is, and its size. */
export interface ImageListing {
  readonly url: string;
  readonly byteCount: number;
}

export type ImageProgress =
  | { readonly kind: "downloading"; readonly receivedBytes: number; readonly totalBytes: number }
  | { readonly kind: "ready" };

type ProgressListener = (progress: ImageProgress) => void;

const images = new Map<LanguageName, Promise<Uint8Array>>();
const listeners = new Map<LanguageName, Set<ProgressListener>>();

/**
 * Returns the image that a language's runtime needs, or undefined if it needs none. The page
 * downloads it once, and the browser keeps it. Never rejects.
 *
 * @param onProgress follows the download until the image is ready.
 */
export async function loadImage(
  language: LanguageName,
  onProgress?: ProgressListener,
): Promise<Uint8Array | undefined> {
  const { imagePackages } = getLanguage(language);
  if (imagePackages === undefined) return undefined;
  const followers = listeners.get(language) ?? new Set();
  listeners.set(language, followers);
  if (onProgress !== undefined) followers.add(onProgress);
  const report: ProgressListener = (progress) => followers.forEach((each) => each(progress));
  const loading = images.get(language) ?? keepTrying(() => readImage(language, report));
  images.set(language, loading);
  const image = await loading;
  report({ kind: "ready" });
  followers.clear();
  return image;
}

async function readImage(language: LanguageName, report: ProgressListener): Promise<Uint8Array> {
  const listingFile = await downloadOnce(asset(`/images/${language}.json`));
  const { url, byteCount: totalBytes }: ImageListing = JSON.parse(await listingFile.text());
  const cached = await readCachedImage(language, url);
  const compressed = cached ??
    await downloadOnce(url, (receivedBytes) => {
      report({ kind: "downloading", receivedBytes, totalBytes });
    });
  // This also verifies the checksum, so a damaged download is never stored.
  const stream = compressed.stream().pipeThrough(new DecompressionStream("gzip"));
  const image = new Uint8Array(await new Response(stream).arrayBuffer());
  if (cached === undefined) {
    await cacheImage(language, url, compressed);
    // The service worker keeps a language's other files once its image is there.
    keepPage();
  }
  return image;
}
