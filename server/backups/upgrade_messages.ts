/** Tells the operator which commands to run around an upgrade, for this kind of installation. */
import { ROOT } from "@/files/root.ts";
import { removeUrlSecrets } from "@/server/db/database_url.ts";
import { quoteArgument } from "../quote_argument.ts";
import { VERSION } from "../version.ts";
import RELEASES from "./releases.json" with { type: "json" };

export type Installation = "clone" | "npm" | "service" | "container";

/** Explains how to return to the version that wrote a backup's last migration. */
export function describeWayBack(
  dataDir: string,
  backup: string,
  migration: number,
  installation: Installation = findInstallation(dataDir),
): string {
  const releases = Object.entries(RELEASES).filter(([, each]) => each.migration === migration);
  const { commit = "COMMIT", deno = Deno.version.deno } = releases.at(-1)?.[1] ?? {};
  const names = releases.map(([version, each]) => `Truthlab ${version} (commit ${each.commit})`);
  const version = names.join(" or ") || 'the COMMIT that you had (see "git reflog")';
  const restore = formatRestore(dataDir, backup, installation);
  // The branch keeps any commits of the operator's own.
  const reset = ["git branch --force before-going-back", `git reset --keep ${commit}`];
  const commands = {
    clone: [restore, ...reset],
    npm: [restore, `npm install --global --allow-git=all "git+file://$PWD#${commit}"`],
    service: ["systemctl stop truthlab", restore, reset[0], `deploy/install.sh ${commit}`],
    container: [
      "podman stop truthlab",
      restore,
      ...reset,
      "podman-compose -f deploy/compose.yaml up --build --force-recreate -d",
    ],
  }[installation];
  const start = {
    clone: `\nThen start it with your usual settings: ${formatTask(deno)} start`,
    npm: "\nThen start it as usual.",
    service: "",
    container: "",
  }[installation];
  const date = new Date().toISOString().slice(0, "2027-01-31".length);
  return `Upgraded the database to Truthlab ${VERSION} on ${date}. Its backup is ${backup}
To go back to ${version}, stop the site and run this in your clone.
The site then lacks all work done since that upgrade.
  ${commands.join(" &&\n  ")}${start}`;
}

/** Returns the command that restores a backup. */
export function formatRestore(
  dataDir: string,
  backup: string,
  installation: Installation = findInstallation(dataDir),
): string {
  const hasOwnSettings = installation === "service" || installation === "container";
  const setting = hasOwnSettings ? "" : `DATA_DIR=${quoteArgument(dataDir)} `;
  return `${setting}${PROGRAMS[installation]} restore ${quoteArgument(backup)} --replace`;
}

/** Explains how to dump and migrate the PostgreSQL database of an older version. */
export function describePostgresUpgrade(url: string, dataDir: string): string {
  const installation = findInstallation(dataDir);
  const file = '~/"truthlab-before-upgrade-$(date +%s).dump"';
  const compose = "podman-compose -f deploy/compose.postgres.yaml";
  const [dump, program] = installation === "container"
    ? [
      `${compose} exec -T database pg_dump -U truthlab`,
      `${compose} run --rm grader-1 deno task --quiet`,
    ]
    : [`pg_dump ${quoteArgument(removeUrlSecrets(url))}`, PROGRAMS[installation]];
  return `The database was made by an older version, which cannot open it after an upgrade.
Stop all sites and graders. Then dump the database, upgrade it, and start them again:
  (umask 077 && ${dump} --format custom > ${file}) &&
  ${program} migrate`;
}

/** The words before a command's name. */
const PROGRAMS: Readonly<Record<Installation, string>> = {
  clone: formatTask(Deno.version.deno),
  npm: "truthlab",
  service: "truthlab-task",
  container: "podman run --rm -v truthlab-data:/data truthlab deno task --quiet",
};

function formatTask(denoVersion: string): string {
  return `npx --yes deno@${denoVersion} --quiet task`;
}

/** Goes by the paths that `tools/pack.ts` and the files in `deploy/` use. */
function findInstallation(dataDir: string): Installation {
  if (import.meta.dirname!.endsWith("/_fresh/commands")) return "npm";
  if (ROOT !== "/opt/truthlab") return "clone";
  return dataDir === "/data" ? "container" : "service";
}
