/**
 * Lists the files that differ from the branch's upstream, or from the last commit without one.
 * Returns undefined without git, or outside a clone.
 */
export async function listChanges(): Promise<string[] | undefined> {
  const [baseCommit] = await runGit("merge-base", "HEAD", "@{upstream}") ?? ["HEAD"];
  return await listChangesSince(baseCommit);
}

/** Lists the files that differ from a commit. Returns undefined if git cannot tell. */
export async function listChangesSince(commit: string): Promise<string[] | undefined> {
  const tracked = await runGit("diff", "--name-only", "--relative", "--no-renames", commit);
  const untracked = await runGit("ls-files", "--others", "--exclude-standard");
  return tracked && untracked && [...tracked, ...untracked];
}

/** Returns the lines that git prints, or undefined if it fails. */
async function runGit(...args: string[]): Promise<string[] | undefined> {
  try {
    const { success, stdout } = await new Deno.Command("git", {
      args: ["-c", "core.quotePath=false", ...args],
      stdin: "null",
      stderr: "null",
    }).output();
    const lines = new TextDecoder().decode(stdout).split("\n").filter((line) => line !== "");
    return success ? lines : undefined;
  } catch (error) {
    if (error instanceof Deno.errors.NotFound || error instanceof Deno.errors.NotCapable) {
      return undefined;
    }
    throw error;
  }
}
