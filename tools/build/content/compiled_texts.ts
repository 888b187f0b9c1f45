import { hashFiles, listFolder, sha256 } from "@/files/hash_files.ts";

/** Stores compiled texts, so that a build only compiles those that have changed. */
export interface CompiledTextCache {
  /** Returns the stored result for the same input, or calls `compile`. */
  compileOnce<Result>(input: readonly unknown[], compile: () => Promise<Result>): Promise<Result>;
  /** Deletes results that this process has not used. */
  deleteUnused(): Promise<void>;
}

/** Results of this process, by hash of everything that they depend on. */
const resultsByHash = new Map<string, Promise<unknown>>();

export async function openCompiledTextCache(root: string): Promise<CompiledTextCache> {
  const folder = `${root}/_fresh/compiled`;
  await Deno.mkdir(folder, { recursive: true });
  const versions = await Deno.readTextFile(`${root}/deno.json`);
  const toolsHash = await sha256(versions + await hashFiles(root, ["tools/build"]));

  async function loadOrCompile<Result>(
    key: string,
    compile: () => Promise<Result>,
  ): Promise<Result> {
    const path = `${folder}/${key}.json`;
    try {
      return JSON.parse(await Deno.readTextFile(path));
    } catch {
      // The text is new, or an interrupted build has stored only a part of its result.
      const result = await compile();
      await Deno.writeTextFile(path, JSON.stringify(result));
      return result;
    }
  }

  return {
    async compileOnce<Result>(input: readonly unknown[], compile: () => Promise<Result>) {
      const key = await sha256(JSON.stringify([toolsHash, ...input]));
      const result = resultsByHash.get(key) ?? loadOrCompile(key, compile);
      resultsByHash.set(key, result);
      return await result as Result;
    },
    async deleteUnused() {
      for (const { name } of listFolder(folder)) {
        if (!resultsByHash.has(name.replace(".json", ""))) await Deno.remove(`${folder}/${name}`);
      }
    },
  };
}
