/**
 * A checkout in which tasks run as they do for people: in a terminal, as an ordinary user, and with
 * their real permissions. The checkout, Deno and the data are in a home folder with a space, and the
 * temporary folder is behind a symbolic link, as on macOS. The shell has variables that are common on
 * university machines.
 */
import { copyFiles } from "@/tests/support/copy_files.ts";
import { listProject } from "@/tools/sources/list_sources.ts";
import { findFreePort } from "@/tools/test/start_postgres.ts";
import { handOver, runAsTester, runInTerminal, typeInTerminal } from "./ordinary_user.ts";

export const home = await Deno.makeTempDir({ prefix: "home " });
export const root = `${home}/truth lab`;
/** A proxy that refuses every connection. */
export const CLOSED_PROXY = `http://127.0.0.1:${findFreePort()}`;
export const env = {
  HOME: home,
  XDG_CACHE_HOME: `${home}/.cache`,
  DENO_DIR: `${home}/.cache/deno`,
  PATH: `${home}:${Deno.env.get("PATH")}`,
  TMPDIR: `${home}/var/`,
  DATA_DIR: `${home}/my data`,
  PORT: "0",
  DEEP_CHECK: "0",
  LD_LIBRARY_PATH: "/usr/local/lib",
  HTTP_PROXY: CLOSED_PROXY,
};
export const shell = { cwd: root, env };
export const usedTasks = new Set<string>();

export function formatTask(line: string): string {
  usedTasks.add(line.split(" ")[0]);
  return `deno --quiet task ${line}`;
}

export const run = (line: string, code?: number) => runInTerminal(line, shell, code);
export const task = (line: string, code?: number) => run(formatTask(line), code);
export const start = (line: string) => typeInTerminal(`exec ${line}`, shell);

/** Makes the checkout new, as after `git clone`. */
export async function resetCheckout(): Promise<void> {
  await runAsTester(`rm -rf "$1" && mkdir "$1"`, home);
  // Copy most of the build, which saves time. Other tests have folders named NAME-ID there.
  const built = [...Deno.readDirSync("_fresh")].filter(({ name }) =>
    /^\w+(?:\.json)?$|\.image$/.test(name) && !/^(?:styles|running)\b/.test(name)
  );
  const paths = await Promise.all(
    built.map(({ name, isFile }) => isFile ? [`_fresh/${name}`] : listProject(`_fresh/${name}`)),
  );
  copyFiles([...await listProject(), ...paths.flat()], root);
  await Deno.copyFile(Deno.execPath(), `${home}/deno`);
  const info = await new Deno.Command(Deno.execPath(), { args: ["info", "--json"] }).output();
  const { npmCache } = JSON.parse(new TextDecoder().decode(info.stdout));
  // With the downloaded packages, the test needs no network.
  await runAsTester(`mkdir -p "$1" && cp -R "$2" "$1/npm"`, env.DENO_DIR, npmCache);
  await handOver(home);
  await run("mkdir ../private && ln -s private ../var");
}
