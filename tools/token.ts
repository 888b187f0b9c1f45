/** Creates a new instructor token. The old one becomes invalid, and its sessions end. */
import { createInstructorToken, readInstructorToken } from "@/server/accounts/instructor_token.ts";
import { prepareDataDir } from "@/server/site/serve.ts";
import { readSettings } from "@/server/site/settings.ts";
import { StartError } from "@/server/start_error.ts";
import HELP from "./help/token.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";

await runCommand({
  help: HELP,
  async run() {
    const { dataDir } = readSettings();
    // Check that the folder belongs to a site: a token in the wrong folder would be useless.
    if (await readInstructorToken(dataDir) === undefined) {
      throw new StartError(
        `There is no site data in ${dataDir}: set DATA_DIR to the site's data folder; ` +
          "its first start prints the first token",
      );
    }
    await prepareDataDir(dataDir);
    console.log(await createInstructorToken(dataDir));
  },
});
