import { type PostgresPrograms, startPostgres } from "@/tools/test/start_postgres.ts";

/** The test runner has found these. */
export const POSTGRES: PostgresPrograms = JSON.parse(Deno.env.get("TEST_POSTGRES_PROGRAMS")!);

// If the tests run as root, the servers do not, and must still reach their folders.
await Deno.chmod(Deno.env.get("TMPDIR")!, 0o755);

/** Starts a PostgreSQL server for one test, with a data folder for the test's sites. */
export async function startOwnPostgres(settings: readonly string[] = []) {
  const server = await startPostgres(POSTGRES, { settings });
  const dataDir = await Deno.makeTempDir();
  return Object.assign(server, { dataDir, [Symbol.asyncDispose]: server.stop });
}

/** Returns a command that runs as the server's user. */
export function createServerCommand(program: string, args: string[], options: Deno.CommandOptions) {
  const [command, ...rest] = [...POSTGRES.asUser, program, ...args];
  return new Deno.Command(command, { args: rest, stdin: "null", ...options });
}

/** Creates a folder in which the server's user can write. */
export async function makeServerFolder(): Promise<string> {
  const folder = await Deno.makeTempDir();
  await Deno.chmod(folder, 0o777);
  return folder;
}
