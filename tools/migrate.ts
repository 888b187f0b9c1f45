/** Upgrades a PostgreSQL database. See `deno task migrate --help`. */
import { removeUrlSecrets } from "@/server/db/database_url.ts";
import { openPostgresDatabase } from "@/server/db/open_database.ts";
import { readSettings } from "@/server/site/settings.ts";
import { StartError } from "@/server/start_error.ts";
import HELP from "./help/migrate.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";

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
