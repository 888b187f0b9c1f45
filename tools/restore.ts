/** Restores a backup to the data folder. See `deno task restore --help`. */
import { existsSync } from "node:fs";
import { BackupError } from "@/server/backups/backup_error.ts";
import { OWN_EXERCISES_FOLDER } from "@/server/backups/manifest.ts";
import { locateOwnExercises, placeOwnExercises } from "./backup/own_exercises.ts";
import { restoreBackup } from "./backup/restore_backup.ts";
import { readSettingsForBackup } from "./backup/read_settings_for_backup.ts";
import { runCommand } from "./terminal/run_command.ts";
import { EXIT_USAGE } from "./terminal/usage_error.ts";

const HELP = `Restores a backup into the data folder, after verifying every byte.

  deno task restore FILE [--replace]

  FILE       a backup made by "deno task backup"
  --replace  if the data folder is not empty, move its files into a new folder inside it

DATA_DIR names the data folder. Stop the site first: the command refuses while it runs.
It also puts back your own exercises, but never changes one that exists.
Exit code: 0 done, 1 nothing was restored, ${EXIT_USAGE} wrong usage.`;

async function restoreOwnExercises(restored: string): Promise<void> {
  if (!existsSync(restored)) return;
  const target = locateOwnExercises();
  const skipped = await placeOwnExercises(restored, target);
  if (skipped.length === 0) return console.log(`Your own exercises are in ${target}`);
  console.log(
    `These exercises differ in ${target}, or cannot be written there: ${skipped.join(", ")}. ` +
      `To use the backup's version, copy them from ${restored}`,
  );
}

await runCommand({
  help: HELP,
  options: { replace: { type: "boolean", default: false } },
  argumentCount: [1, 1],
  async run({ replace }, [file]) {
    const { dataDir } = readSettingsForBackup();
    const { manifest, replaced: previousDataFolder } = await restoreBackup(file, dataDir, {
      replaces: replace,
    });
    console.log(`Restored the backup of ${manifest.createdAt} to ${dataDir}`);
    if (previousDataFolder !== undefined) {
      console.log(`The previous files are in ${previousDataFolder}`);
    }
    await restoreOwnExercises(`${dataDir}/${OWN_EXERCISES_FOLDER}`);
  },
  exitCodeOf: (error) => error instanceof BackupError ? 1 : undefined,
});
