import { ROOT } from "@/files/root.ts";

const FONTS_FOLDER = `${ROOT}/_fresh/styles/fonts`;

/** Matches the font files of headings and body text, which every page shows first. */
const PRELOADED_FONTS_PATTERN = /^(?:instrument-sans|source-serif-4)-latin-wght-normal-/;

let preloadUrls: readonly string[] | undefined;

/** Returns the URLs of the fonts to preload, so that they arrive with the text. */
export function listPreloadedFontUrls(): readonly string[] {
  return preloadUrls ??= [...Deno.readDirSync(FONTS_FOLDER)]
    .filter(({ name }) => PRELOADED_FONTS_PATTERN.test(name))
    .map(({ name }) => `/fonts/${name}`);
}
