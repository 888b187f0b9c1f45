import { unpackTar } from "modern-tar";
import { copyFiles } from "@/tests/support/copy_files.ts";
import { listProject } from "@/tools/sources/list_sources.ts";

const EXERCISE_FILE = /^(?:exercises|graders|solutions)\//;

/**
 * Copies today's source to a folder, with the exercises of a release instead of today's. The
 * installed package does the same with a host's own exercises.
 *
 * @param folder a folder inside the project, so that the copy finds the project's `node_modules`.
 */
export async function copyWithRelease(version: string, folder: string): Promise<void> {
  const write = async (path: string, bytes: Uint8Array) => {
    await Deno.mkdir(`${folder}/${path}`.replace(/[^/]+$/, ""), { recursive: true });
    await Deno.writeFile(`${folder}/${path}`, bytes);
  };
  const sources = (await listProject()).filter((path) =>
    path.endsWith(".ts") && !EXERCISE_FILE.test(path)
  );
  copyFiles([...sources, "package.json"], folder);
  const archive = await Deno.open(`tests/releases/${version}.tar.gz`);
  const entries = await unpackTar(archive.readable.pipeThrough(new DecompressionStream("gzip")));
  for (const { header, data } of entries) {
    if (header.type === "file") await write(header.name, data!);
  }
  const config = JSON.parse(await Deno.readTextFile("deno.json"));
  // Without these entries, Deno looks for packages in the parent folders, and installs nothing.
  const imports = Object.entries<string>(config.imports).filter(([, to]) => !to.startsWith("npm:"));
  await Deno.writeTextFile(
    `${folder}/deno.json`,
    JSON.stringify({
      ...config,
      imports: Object.fromEntries(imports),
      nodeModulesDir: "manual",
      lock: false,
    }),
  );
}
