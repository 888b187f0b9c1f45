/** Upgrades a PostgreSQL database. See `deno task migrate --help`. */
import { removeUrlSecrets } from "@/server/db/database_url.ts";
import { openPostgresDatabase } from "@/server/db/open_database.ts";
import { readSettings } from "@/server/site/settings.ts";
import { StartError } from "@/server/start_error.ts";
import { runCommand } from "./terminal/run_command.ts";

const HELP = `Upgrades the PostgreSQL database at DATABASE_URL to this version.

  deno task migrate

Stop all sites and graders, and dump the database first: older versions cannot open it afterward.
If the command fails, it changes nothing.`;

await runCommand({
  help: HELP,
  async run() {
    const { databaseUrl } = readSettings();
    if (databaseUrl === undefined) {
      throw new StartError(
        "DATABASE_URL is not set: set it as for the site. With SQLite, just start the site",
      );
    }
    await (await openPostgresDatabase(databaseUrl, true)).destroy();
    console.log(`${removeUrlSecrets(databaseUrl)} is up to date. You can start the site.`);
  },
});
