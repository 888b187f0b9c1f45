import * as esbuild from "esbuild";
import { listFiles } from "@/files/hash_files.ts";
import { locateExerciseFiles } from "@/islands/run/load_exercise_files.ts";
import {
  DEFAULT_LANGUAGE,
  getLanguage,
  type LanguageName,
  LANGUAGES,
  locateFiles,
} from "@/languages/languages.ts";
import {
  type BuildManifest,
  isIslandScript,
  type OfflineList,
} from "@/server/assets/build_manifest.ts";
import type { BuildStep } from "./build.ts";
import { createEsbuildOptions } from "./esbuild_options.ts";
import { listOutputs } from "./list_outputs.ts";
import { listPrivateSlugs } from "./list_private_slugs.ts";

/** Pages to cache for offline use, in addition to sections and exercises. */
const CACHED_PAGES = ["/", "/chapter", "/exercises", "/glossary", "/lab", "/theatre", "/offline"];
/** Files that are large or rarely needed. They are cached only when they are used. */
const CACHED_ON_FIRST_USE =
  /^\/(?:language|learn)\/|^\/images\/[^.]+$|^\/(?:(?:robots|licenses)\.txt|program_frame\.html|run\/(?:\w+\/)?cluster\.js)$/;
const OTHER_LANGUAGES = LANGUAGES.filter(({ name }) => name !== DEFAULT_LANGUAGE.name);

/**
 * Bundles `/service-worker.js`, and lists the files for it to cache. The server joins the two: see
 * `server/assets/service_worker.ts`.
 */
export function bundleServiceWorker(
  { buildId, files }: Pick<BuildManifest, "buildId" | "files">,
): BuildStep {
  return {
    name: "offline",
    sources: ["islands/offline", "islands/run", "languages"],
    salt: () => Promise.resolve(buildId),

    async run(root) {
      const listUrls = (language: LanguageName | undefined) =>
        Object.keys(files).filter((url) =>
          !isIslandScript(url) && !CACHED_ON_FIRST_USE.test(url) && findLanguage(url) === language
        ).filter((url) => files[url].privateSlug === undefined);
      const privateSlugs = await listPrivateSlugs(root);
      const paths = (await listFiles(root, ["content", "exercises"]))
        .filter((path) => !privateSlugs.some((slug) => path.startsWith(`exercises/${slug}/`)));
      const offline: OfflineList = {
        files: listUrls(undefined),
        pages: listPages(paths),
        languageFiles: Object.fromEntries(
          OTHER_LANGUAGES.map((
            { name },
          ) => [name, [...listUrls(name), ...listExerciseFiles(paths, name)]]),
        ),
      };
      const importStatement = `import { serveOffline } from "@/islands/offline/serve.ts";`;
      await esbuild.build({
        ...createEsbuildOptions(root),
        stdin: {
          contents: `${importStatement}serveOffline(globalThis.offlineFiles);`,
          resolveDir: root,
        },
        outfile: "_fresh/offline/service-worker.js",
      });
      const isImmutable = () => false;
      return {
        files: await listOutputs(root, { name: "offline", base: "", isImmutable }),
        offline,
      };
    },
  };
}

/** Returns the language whose workers or image a file belongs to, unless it is the default one. */
function findLanguage(url: string): LanguageName | undefined {
  return OTHER_LANGUAGES.find(({ name }) => /^\/(?:run|images)\//.test(url) && url.includes(name))
    ?.name;
}

function listExerciseFiles(paths: readonly string[], language: LanguageName): string[] {
  return paths.flatMap((path) => {
    const slug = path.split("/")[1];
    const isApi = path === locateFiles(slug, getLanguage(language)).api;
    return isApi ? [locateExerciseFiles(slug, language)] : [];
  });
}

function listPages(paths: readonly string[]): string[] {
  const pages = paths.flatMap((path) => {
    const [, section] = path.match(/^content\/(.+)\.mdx$/) ?? [];
    const [, exercise] = path.match(/^exercises\/([^/]+)\/exercise\.ts$/) ?? [];
    if (section !== undefined) return [`/chapter/${section.replaceAll("_", "-")}`];
    return exercise === undefined ? [] : [`/exercises/${exercise}`];
  });
  return [...CACHED_PAGES, ...pages];
}
