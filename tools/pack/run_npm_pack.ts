/**
 * Packs the files that `fill` writes to a temporary folder, and saves the package as `path`.
 *
 * @throws Error if npm fails.
 */
export async function runNpmPack(
  path: string,
  fill: (folder: string) => Promise<void>,
): Promise<void> {
  const folder = await Deno.makeTempDir({ prefix: "truthlab-" });
  try {
    await fill(folder);
    const { success, stdout } = await new Deno.Command("npm", {
      args: ["pack", "--ignore-scripts", "--silent"],
      cwd: folder,
      stderr: "inherit",
    }).output();
    if (!success) throw new Error(`npm did not create ${path}`);
    await Deno.copyFile(`${folder}/${new TextDecoder().decode(stdout).trim()}`, path);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
}
