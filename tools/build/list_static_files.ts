import { listFiles } from "@/files/hash_files.ts";
import type { BuiltFile } from "@/server/assets/build_manifest.ts";
import type { BuildStep } from "./build.ts";
import { getContentType, hashBytes } from "./list_outputs.ts";

/** Lists the files of `static/`, which are served unchanged. */
export const listStaticFiles: BuildStep = {
  // Not "static": a step empties `_fresh/<name>`, and Fresh's own builder writes to `_fresh/static`.
  name: "public",
  sources: ["static"],

  async run(root) {
    const files: Record<string, BuiltFile> = {};
    for (const path of await listFiles(root, ["static"])) {
      files[path.slice("static".length)] = {
        path,
        hash: await hashBytes(await Deno.readFile(`${root}/${path}`)),
        contentType: getContentType(path),
        isImmutable: false,
      };
    }
    return { files };
  },
};
