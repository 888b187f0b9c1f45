import { listFolder } from "@/files/hash_files.ts";
import type { BuiltFile } from "@/server/assets/build_manifest.ts";
import { getMimeType } from "hono/utils/mime";

/** Lists the files below `_fresh/<name>` by URL, which is `<base>/<path in the folder>`. */
export async function listOutputs(
  root: string,
  options: {
    name: string;
    base: string;
    isImmutable: (path: string) => boolean;
    findPrivateSlug?: (path: string) => string | undefined;
  },
): Promise<Record<string, BuiltFile>> {
  const files: Record<string, BuiltFile> = {};
  const visit = async (folder: string): Promise<void> => {
    for (const entry of listFolder(`${root}/_fresh/${options.name}${folder}`)) {
      const relativePath = `${folder}/${entry.name}`;
      if (entry.isDirectory) {
        await visit(relativePath);
        continue;
      }
      const path = `_fresh/${options.name}${relativePath}`;
      files[options.base + relativePath] = {
        path,
        hash: await hashBytes(await Deno.readFile(`${root}/${path}`)),
        contentType: getContentType(relativePath),
        isImmutable: options.isImmutable(relativePath),
        privateSlug: options.findPrivateSlug?.(relativePath),
      };
    }
  };
  await visit("");
  return files;
}

/** Returns the first 16 hexadecimal digits of the content's SHA-256 hash. */
export async function hashBytes(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return digest.slice(0, 8).toHex();
}

export function getContentType(path: string): string {
  const type = getMimeType(path) ?? "application/octet-stream";
  return type.startsWith("text/javascript") ? "text/javascript; charset=utf-8" : type;
}
