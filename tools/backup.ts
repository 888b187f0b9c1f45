/** Backs up the data folder while the site runs. See `deno task backup --help`. */
import { existsSync } from "node:fs";
import { BackupError } from "@/server/backups/backup_error.ts";
import { makeBackup } from "@/server/backups/make_backup.ts";
import { DATA_FOLDER_FILES, OWN_EXERCISES_FOLDER } from "@/server/backups/manifest.ts";
import { listOwnFiles, locateOwnExercises } from "./backup/own_exercises.ts";
import { readSettingsForBackup } from "./backup/read_settings_for_backup.ts";
import HELP from "./help/backup.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";

await runCommand({
  help: HELP,
  argumentCount: [0, 1],
  async run(_, [file = defaultFileName()]) {
    const { dataDir } = readSettingsForBackup();
    const ownFolder = locateOwnExercises();
    const own = { folder: ownFolder, paths: listOwnFiles(ownFolder) };
    const { files } = await makeBackup(dataDir, file, own);
    const totalBytes = files.reduce((sum, each) => sum + each.bytes, 0);
    const names = files.map(({ name }) => name).filter((name) => DATA_FOLDER_FILES.includes(name));
    console.log(`${file}: ${names.join(", ")}, ${totalBytes} bytes`);
    if (files.length > names.length) console.log(`It includes your own exercises in ${ownFolder}`);
    else if (!existsSync(ownFolder) && !ownFolder.endsWith(OWN_EXERCISES_FOLDER)) {
      console.error(
        `Warning: it has none of your exercises, since ${ownFolder} is gone. Set EXERCISES_DIR.`,
      );
    }
  },
  exitCodeOf: (error) => error instanceof BackupError ? 1 : undefined,
});

function defaultFileName(): string {
  return `truthlab-${new Date().toISOString().replaceAll(":", "").replace(/\.\d+/, "")}.tar`;
}
