import { build, type Plugin } from "esbuild";
import { hashRuntime } from "@/languages/images.ts";
import { locatePublicSuite } from "@/files/locate_suites.ts";
import { DEFAULT_LANGUAGE, getLanguage, type LanguageName } from "@/languages/languages.ts";
import type { BuiltFile } from "@/server/assets/build_manifest.ts";
import { type ExerciseEntry, listExercises } from "@/server/exercises/exercises.ts";
import { listLanguagesOf, readLanguageFiles } from "@/server/exercises/language_files.ts";
import { readExerciseFiles } from "../exercise/exercise_files.ts";
import type { Edition, PrivateExercise, SiteExercise } from "../learn/site_exercises.ts";
import type { BuildStep } from "./build.ts";
import { bundleSources } from "./bundle.ts";
import { createEsbuildOptions } from "./esbuild_options.ts";
import { listOutputs } from "./list_outputs.ts";
import { listPrivateSlugs } from "./list_private_slugs.ts";

/**
 * Bundles the program with which learners solve exercises in their own editor:
 * `/learn/program.mjs`, the public checks and the exercises' files. `/learn.tgz` is the package
 * that starts it. Each private exercise has a file of its own instead, at an address that accepts
 * tokens.
 */
export const bundleLearnCommand: BuildStep = {
  name: "learn",
  sources: [
    "content/course_plan.ts",
    "content/places.ts",
    "debugger",
    "engine",
    "languages",
    "exercises",
    "explanations",
    "files",
    "lib",
    "sandbox",
    "islands/run",
    ...["exercise", "grade", "learn", "real", "submit", "terminal"].map((name) => `tools/${name}`),
    "tools/help/real.txt",
    "tools/install/refuse_old_node.mjs",
    "server/accounts/new_token.ts",
    "server/exercises",
    "server/http/request_error.ts",
    "islands/live/describe_grading_status.ts",
    "islands/live/listen_to_events.ts",
    "server/submissions/decode_source.ts",
    "server/quote_argument.ts",
    "server/version.ts",
    "server/start_error.ts",
  ],

  async run(root) {
    const privateSlugs = await listPrivateSlugs(root);
    const { exercises = [], privateExercises = [] } = Object.groupBy(
      await listExercises(root),
      ({ slug }) => privateSlugs.includes(slug) ? "privateExercises" : "exercises",
    );
    await bundleSources(bundleLearnCommand.sources, {
      ...createEsbuildOptions(root, [createChecksPlugin(root, exercises.map(({ slug }) => slug))]),
      entryPoints: [
        { in: "tools/learn/program.ts", out: "program" },
        { in: "learn:checks", out: "checks" },
      ],
      outdir: "_fresh/learn",
      outExtension: { ".js": ".mjs" },
      platform: "node",
    });
    const entries = await Promise.all(
      exercises.map(async (exercise) => [exercise.slug, await readSiteExercise(root, exercise)]),
    );
    const folder = `${root}/_fresh/learn`;
    await Deno.writeTextFile(
      `${folder}/exercises.json`,
      JSON.stringify(Object.fromEntries(entries)),
    );
    const hasPrivateExercises = privateSlugs.length > 0;
    await Deno.writeTextFile(`${folder}/site.json`, JSON.stringify({ hasPrivateExercises }));
    await bundleLauncher(root);
    const isImmutable = () => false;
    const files = await listOutputs(root, { name: "learn", base: "/learn", isImmutable });
    for (const exercise of privateExercises) {
      Object.assign(files, await bundlePrivateExercise(root, exercise));
    }
    return { files };
  },
};

async function bundlePrivateExercise(
  root: string,
  entry: ExerciseEntry,
): Promise<Record<string, BuiltFile>> {
  const { slug } = entry;
  const { outputFiles } = await build({
    ...createEsbuildOptions(root, [createChecksPlugin(root, [slug])]),
    entryPoints: ["learn:checks"],
    platform: "node",
    write: false,
  });
  const exercise = await readSiteExercise(root, entry);
  const content: PrivateExercise = { exercise, checks: outputFiles[0].text };
  const name = `learn/private/${slug}`;
  await Deno.mkdir(`${root}/_fresh/${name}`, { recursive: true });
  await Deno.writeTextFile(`${root}/_fresh/${name}/learn.json`, JSON.stringify(content));
  return await listOutputs(root, {
    name,
    base: `/api/exercises/${slug}`,
    isImmutable: () => false,
    findPrivateSlug: () => slug,
  });
}

export async function readSiteExercise(
  root: string,
  { slug, title, unit, continues }: ExerciseEntry,
): Promise<SiteExercise> {
  const otherLanguages: Partial<Record<LanguageName, Edition>> = {};
  for (const name of await listLanguagesOf(root, slug)) {
    if (name !== DEFAULT_LANGUAGE.name) otherLanguages[name] = await readEdition(root, slug, name);
  }
  const edition = await readEdition(root, slug, DEFAULT_LANGUAGE.name);
  return { title, unit, continues, ...edition, otherLanguages };
}

async function readEdition(root: string, slug: string, name: LanguageName): Promise<Edition> {
  const language = getLanguage(name);
  // The general hints stay on the site, where learners open them one at a time.
  const { "hints.md": _, ...files } = await readExerciseFiles(root, slug, name);
  return {
    files,
    checkHints: (await readLanguageFiles(root, slug, name))?.checkHints,
    imageVersion: language.imagePackages && (await hashRuntime(root, language)).slice(0, 16),
  };
}

/** Bundles the only script in `/learn.tgz`, so that `npx` needs no registry. */
async function bundleLauncher(root: string): Promise<void> {
  await bundleSources(bundleLearnCommand.sources, {
    ...createEsbuildOptions(root),
    entryPoints: [{ in: "tools/learn/launch.ts", out: "launch" }],
    outdir: "_fresh/learn",
    outExtension: { ".js": ".mjs" },
    platform: "node",
  });
}

/**
 * Creates the entry of `checks.mjs`: the public checks of an exercise, or a node of a real cluster.
 * They share a file, since the launchers on learners' machines download no further one.
 */
function createChecksPlugin(root: string, slugs: readonly string[]): Plugin {
  const suites = slugs.map((slug) =>
    `${JSON.stringify(slug)}: () => import("@/${locatePublicSuite(root, slug)}")`
  );
  // Import `process`, since the sandbox's lockdown removes the global one.
  const contents = `
    import process from "node:process";
    import { runChecksOverStdio } from "@/tools/exercise/run_checks_over_stdio.ts";
    const suites = {${suites.join()}};
    if (process.argv[2] === "--node") await import("@/tools/real/node/main.ts");
    else await runChecksOverStdio(suites[process.argv[2]]);`;
  return {
    name: "checks-entry",
    setup(build) {
      build.onResolve({ filter: /^learn:/ }, ({ path }) => ({ path, namespace: "learn" }));
      build.onLoad({ filter: /.*/, namespace: "learn" }, () => ({
        contents,
        resolveDir: build.initialOptions.absWorkingDir,
        loader: "ts",
      }));
    },
  };
}
