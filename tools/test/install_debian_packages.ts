import { findOnPath } from "./find_on_path.ts";

/** Maximum time to wait while another program installs packages. */
const LOCK_SECONDS_MAX = 300;

let isListUpdated = false;

/** Installs Debian packages, if the user is root and this is Debian. Returns whether it did. */
export async function installDebianPackages(names: readonly string[]): Promise<boolean> {
  const aptGet = await findOnPath(["apt-get"]);
  if (aptGet === undefined || Deno.uid() !== 0) return false;
  console.log(`Installing ${names.join(", ")}`);
  isListUpdated ||= await runAptGet(aptGet, ["update"]);
  return await runAptGet(aptGet, ["install", "--yes", "--no-install-recommends", ...names]);
}

/** Runs the package manager, and prints its errors if it fails. */
async function runAptGet(command: string, args: readonly string[]): Promise<boolean> {
  const { success, stderr } = await new Deno.Command(command, {
    args: ["-qq", "-o", `DPkg::Lock::Timeout=${LOCK_SECONDS_MAX}`, ...args],
    env: { DEBIAN_FRONTEND: "noninteractive" },
    stdin: "null",
    stdout: "null",
  }).output();
  if (!success) console.log(new TextDecoder().decode(stderr));
  return success;
}
