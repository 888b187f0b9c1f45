import type { OsSandbox, OsSandboxPart } from "./wrap_command.ts";

const LAYERS_OF_EVERY_MACHINE = [
  "process without permissions",
  "SES compartment",
  "fuel",
  "heap limit",
];

const LAYER_NAMES: Readonly<Record<OsSandboxPart, string>> = {
  hasLimits: "CPU and memory limits",
  hasNamespaces: "namespaces",
  blocksUserNamespaces: "no nested namespaces",
  diesWithParent: "cleanup after a crash",
  filtersSystemCalls: "system call filter",
  limitsThreads: "thread limit",
};

const INSTALLATION_ADVICE = "run as root `apt-get install bubblewrap util-linux`";

/** Steps that allow bubblewrap to work, by the message with which it fails. */
const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [
    // AppArmor lets it create a user namespace, but gives it no capabilities there.
    /uid map: Permission denied|RTM_NEW(ADDR|LINK)/,
    "on Ubuntu 24.04, run as root `apt-get install apparmor-profiles && " +
    "cp /usr/share/apparmor/extra-profiles/bwrap-userns-restrict /etc/apparmor.d/ && " +
    "apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict`",
  ],
  [/Failed to make \/ slave/, "start the container with `--security-opt apparmor=unconfined`"],
  [
    /(mount (devpts|tmpfs)|remount).*Permission denied/,
    "with SELinux, start the container with `--security-opt label=type:container_engine_t`",
  ],
  [/ENOSPC/, "run as root `sysctl user.max_user_namespaces=15000`"],
  [
    /No permissions to creat/,
    "start the container with `--security-opt seccomp=deploy/seccomp.json`, " +
    "or without a container, run as root `sysctl kernel.unprivileged_userns_clone=1`",
  ],
];

/** Lists the sandbox's active layers, then the others with their errors, for the start message. */
export function describeOsSandbox(osSandbox: OsSandbox): string {
  const active = [...LAYERS_OF_EVERY_MACHINE];
  const inactive = [];
  const names = { ...LAYER_NAMES };
  if (osSandbox.hasCpuLimit && !osSandbox.hasLimits) {
    active.push("CPU limit");
    names.hasLimits = "memory limit";
  }
  // The filter refuses new namespaces too, also where bubblewrap cannot, as in a container.
  const parts = { ...osSandbox, ...osSandbox.filtersSystemCalls && { blocksUserNamespaces: true } };
  for (const [part, name] of Object.entries(names) as [OsSandboxPart, string][]) {
    const error = osSandbox.errors?.[part];
    if (parts[part]) active.push(name);
    else if (part in parts) inactive.push(error === undefined ? name : `${name} (${error})`);
  }
  return active.join(", ") + (inactive.length === 0 ? "" : `. Not active: ${inactive.join(", ")}`);
}

/**
 * Returns what an operator should do so that submissions run behind the operating system's limits
 * and namespaces, or undefined if they do.
 */
export function describeMissingSandbox(
  { hasLimits, hasNamespaces, errors }: OsSandbox,
  os: typeof Deno.build.os = Deno.build.os,
): string | undefined {
  if (hasLimits && hasNamespaces) return undefined;
  if (os !== "linux") return "move the site to Linux before you open it to strangers";
  const error = errors?.hasNamespaces;
  const advice = [];
  if (!hasLimits || error === undefined) advice.push(INSTALLATION_ADVICE);
  if (!hasNamespaces && error !== undefined) advice.push(adviseOnBubblewrap(error));
  return advice.join("; ");
}

function adviseOnBubblewrap(error: string): string {
  const remedy = REMEDIES.find(([pattern]) => pattern.test(error))?.[1];
  return `let bubblewrap create namespaces, since it fails with "${error}"` +
    `${remedy === undefined ? "" : `: ${remedy}`} (see "The sandbox" in docs/hosting.md)`;
}
