import { asset } from "fresh/runtime";
import { getLanguage, type LanguageName } from "@/languages/languages.ts";
import { readCachedImage } from "./image_cache.ts";
import { isFilePath, listImports, listRunFiles, listSlugs } from "./page_needs.ts";
import { COURSE_MARKER, OFFLINE_PAGE } from "./protocol.ts";

/** What this browser can do without the server. */
export interface Abilities {
  readonly page:
    /** It came from the server, and has a copy or not. */
    | "kept"
    | "not kept"
    /** It is its own copy. */
    | "copy"
    /** It is `/offline`, in place of a page without a copy. */
    | "substitute";
  readonly coverage: "nothing" | "some pages" | "course";
  /** Set if the page is kept and has exercises. `language` is the title of the learner's choice. */
  readonly run?: { readonly language: string; readonly isKept: boolean };
  readonly canSave: boolean;
}

const PROBE_KEY = "truthlab-storage-probe";
/** A storage that is almost full would take a few bytes, but no program. */
const PROBE_LENGTH = 10_000;

/** Looks at the browser's caches and storage. */
export async function readAbilities(): Promise<Abilities> {
  const { kept, language } = document.documentElement.dataset;
  const hasCopy = await isCached(location.pathname);
  const common = { coverage: await readCoverage(), canSave: canSave() };
  if (!hasCopy) return { ...common, page: kept === undefined ? "not kept" : "substitute" };
  const run = await readRun(getLanguage(language as LanguageName).name);
  return { ...common, page: kept === undefined ? "kept" : "copy", run };
}

async function readCoverage(): Promise<Abilities["coverage"]> {
  if (await isCached(COURSE_MARKER)) return "course";
  const isCoursePage = (path: string) =>
    !isFilePath(path) && path !== OFFLINE_PAGE && !/^\/(?:api|images)\//.test(path);
  for (const name of await caches.keys()) {
    const requests = await (await caches.open(name)).keys();
    if (requests.some(({ url }) => isCoursePage(new URL(url).pathname))) return "some pages";
  }
  return "nothing";
}

async function readRun(language: LanguageName): Promise<Abilities["run"]> {
  const slugs = listSlugs(location.pathname, document.body.innerHTML);
  if (slugs.length === 0) return undefined;
  const urls = listRunFiles(slugs, language).map((path) => isFilePath(path) ? asset(path) : path);
  const isKept = await hasFiles(urls) && await hasImage(language);
  return { language: getLanguage(language).title, isKept };
}

async function hasFiles(urls: readonly string[]): Promise<boolean> {
  const needed = new Set(urls);
  for (const url of needed) {
    const file = await caches.match(url);
    if (file === undefined) return false;
    for (const imported of listImports(url, await file.text())) needed.add(imported);
  }
  return true;
}

async function hasImage(language: LanguageName): Promise<boolean> {
  if (getLanguage(language).imagePackages === undefined) return true;
  const listing = await (await caches.match(asset(`/images/${language}.json`)))?.json();
  return listing !== undefined && await readCachedImage(language, listing.url) !== undefined;
}

async function isCached(url: string): Promise<boolean> {
  return await caches.match(url) !== undefined;
}

function canSave(): boolean {
  try {
    localStorage.setItem(PROBE_KEY, "x".repeat(PROBE_LENGTH));
    localStorage.removeItem(PROBE_KEY);
    return true;
  } catch {
    return false;
  }
}
