/** The first start of a new version, with its real permissions, beside others and on a small disk. */
import assert from "node:assert/strict";
import { detectOsSandbox } from "@/sandbox/os_sandbox.ts";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { dumpDatabase, listNames, unpackRelease } from "@/tests/support/storage/released_data.ts";
import { type CommandWrapper, startSite } from "./start_site.ts";

const { hasNamespaces } = await detectOsSandbox();

const countBackups = (dataDir: string) =>
  listNames(dataDir).filter((name) => name.startsWith("before-upgrade-")).length;

Deno.test("sites that start together make one backup, and one prints the way back", async () => {
  const dataDir = await unpackRelease("1.5.0");

  const sites = await Promise.all([1, 2, 3].map(() => startSite(dataDir, { GRADERS: "0" })));

  for (const site of sites) await site.stop();
  assert.equal(countBackups(dataDir), 1);
  assert.equal(sites.filter((site) => site.printed().includes("To go back")).length, 1);
});

/** Runs the site on a small disk, which has a copy of `original`. Then copies the disk to `result`. */
function onSmallDisk(bytes: number, folders: Record<"disk" | "original" | "result", string>) {
  const { disk, original, result } = folders;
  const script = `cp -R "${original}/." "${disk}"; "$@"; cp -R "${disk}/." "${result}"`;
  const mounts = ["--dev-bind", "/", "/", "--size", String(bytes), "--tmpfs", disk];
  return ["bwrap", "--unshare-user", ...mounts, "sh", "-c", script, "sh"] as CommandWrapper;
}

Deno.test({
  name: "without room for an upgrade, a start changes nothing and says how much it needs",
  ignore: !hasNamespaces,
  async fn() {
    const original = await unpackRelease("1.0.0");
    const [names, dump] = [listNames(original), dumpDatabase(original)];
    const { size } = await Deno.stat(`${original}/${DATABASE_FILE}`);
    // In turn, there is no room for the copy, for the archive with the copy, and for the migrations.
    for (const factor of [1.7, 2.7, 3.2]) {
      const [disk, result] = [await Deno.makeTempDir(), await Deno.makeTempDir()];
      const wrapper = onSmallDisk(Math.round(factor * size), { disk, original, result });

      await assert.rejects(
        startSite(disk, { GRADERS: "0" }, wrapper),
        /Cannot start: There is no room .* \d+ MB are free .* The database is unchanged/,
      );

      assert.deepEqual([listNames(result), dumpDatabase(result)], [names, dump]);
    }
  },
});
