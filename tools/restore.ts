/** Restores a backup to the data folder. See `deno task restore --help`. */
import { existsSync } from "node:fs";
import { BackupError } from "@/server/backups/backup_error.ts";
import { OWN_EXERCISES_FOLDER } from "@/server/backups/manifest.ts";
import { locateOwnExercises, placeOwnExercises } from "./backup/own_exercises.ts";
import { restoreBackup } from "./backup/restore_backup.ts";
import { readSettingsForBackup } from "./backup/read_settings_for_backup.ts";
import HELP from "./help/restore.txt" with { type: "text" };
import { runCommand } from "./terminal/run_command.ts";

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
