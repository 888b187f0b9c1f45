/** The programs that tests need besides Deno, and how to get them. */
import { findOnPath } from "./find_on_path.ts";

export interface TestProgram {
  /** Names on the PATH, best first. */
  readonly names: readonly string[];
  readonly debianPackages: readonly string[];
  /** Environment variable with its path. Users may set it, and tests read it. */
  readonly variable?: string;
  /** True if only a few tests need it, which skip themselves if it is missing. */
  readonly isOptional?: boolean;
}

export const TEST_PROGRAMS = {
  bubblewrap: { names: ["bwrap"], debianPackages: ["bubblewrap"], isOptional: true },
  prlimit: { names: ["prlimit"], debianPackages: ["util-linux"], isOptional: true },
  nice: { names: ["nice"], debianPackages: ["coreutils"], isOptional: true },
  renice: { names: ["renice"], debianPackages: ["bsdutils"], isOptional: true },
  ps: { names: ["ps"], debianPackages: ["procps"] },
  node: { names: ["node"], debianPackages: ["nodejs"] },
  npm: { names: ["npm"], debianPackages: ["npm"] },
  python: { names: ["python3"], debianPackages: ["python3"] },
  curl: { names: ["curl"], debianPackages: ["curl"] },
  sh: { names: ["sh"], debianPackages: ["dash"] },
  script: { names: ["script"], debianPackages: ["bsdutils"] },
  openssl: { names: ["openssl"], debianPackages: ["openssl"], variable: "OPENSSL" },
  pgbouncer: {
    // Debian has it in /usr/sbin, which is not on every PATH.
    names: ["pgbouncer", "../sbin/pgbouncer"],
    debianPackages: ["pgbouncer"],
    variable: "PGBOUNCER",
  },
  nginx: { names: ["nginx", "../sbin/nginx"], debianPackages: ["nginx-light"], variable: "NGINX" },
  caddy: { names: ["caddy"], debianPackages: ["caddy"], variable: "CADDY" },
  chromium: {
    // The build without a window takes half the CPU time for each page.
    names: ["chromium-headless-shell", "chromium", "chromium-browser"]
      .concat("google-chrome", "google-chrome-stable"),
    debianPackages: ["chromium-headless-shell"],
    variable: "CHROMIUM",
  },
  firefox: {
    names: ["firefox-esr", "firefox"],
    debianPackages: ["firefox-esr"],
    variable: "FIREFOX",
  },
  webkit: {
    names: ["WebKitWebDriver"],
    debianPackages: ["webkit2gtk-driver"],
    variable: "WEBKIT_DRIVER",
  },
  xvfb: { names: ["Xvfb"], debianPackages: ["xvfb"], variable: "XVFB" },
} as const satisfies Record<string, TestProgram>;

/** The path of a program, or advice on how to get it. */
export type PathOrAdvice = { readonly path: string } | { readonly advice: string };

export async function findTestProgram(
  { names, debianPackages, variable }: TestProgram,
): Promise<PathOrAdvice> {
  const path = (variable && Deno.env.get(variable)) || await findOnPath(names);
  if (path !== undefined) return { path };
  const install = `on Debian, run "sudo apt-get install ${debianPackages.join(" ")}"`;
  const setPath = variable === undefined ? "" : `, or set ${variable} to its path`;
  return { advice: `${names[0]} is missing: ${install}${setPath}` };
}
