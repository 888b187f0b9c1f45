#!/usr/bin/env node
/** Downloads the current `program.mjs` from the site that this package came from, and runs it. */
import "../install/refuse_old_node.mjs";
import { existsSync } from "node:fs";
import { mkdir, readFile, rename, writeFile } from "node:fs/promises";
import http from "node:http";
import { join } from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { describeNetworkError } from "../submit/describe_network_error.ts";
import { SUBMIT_EXIT_CODES } from "../submit/submit_error.ts";
import { locateCache } from "./locate_cache.ts";

/** Installed launchers download only these files, so new code must go into one of them. */
const FILES = ["program.mjs", "checks.mjs", "exercises.json"];
const DOWNLOAD_MS_MAX = 120_000;

const { site } = JSON.parse(await readFile(new URL("package.json", import.meta.url), "utf8"));
const folder = locateCache(site);

interface Download {
  readonly path: string;
  readonly bytes: Uint8Array;
  readonly etag: string;
}

/** Downloads a file. Returns undefined if the copy from last time is current. */
async function download(name: string): Promise<Download | undefined> {
  const path = join(folder, name);
  const known = existsSync(path) ? await readFile(`${path}.etag`, "utf8").catch(() => "") : "";
  const response = await fetch(`${site}/learn/${name}`, {
    headers: { "If-None-Match": known },
    signal: AbortSignal.timeout(DOWNLOAD_MS_MAX),
  });
  if (response.status === 304) return undefined;
  const bytes = new Uint8Array(await response.arrayBuffer());
  if (!response.ok) throw new Error(`status ${response.status}`);
  // A network's sign-in page or a maintenance page can have status 200, too.
  if (!/javascript|json/.test(response.headers.get("content-type") ?? "")) {
    throw new Error("another page answered in its place");
  }
  return { path, bytes, etag: response.headers.get("etag") ?? "" };
}

/** Replaces a file in one step, so that a command in another terminal never reads half of it. */
async function store({ path, bytes, etag }: Download): Promise<void> {
  const temporaryPath = `${path}.${process.pid}`;
  await writeFile(temporaryPath, bytes);
  await rename(temporaryPath, path);
  await writeFile(`${path}.etag`, etag);
}

/** Updates all files or none, since they belong together. Returns false if some are missing. */
async function updateAll(): Promise<boolean> {
  await mkdir(folder, { recursive: true });
  try {
    http.setGlobalProxyFromEnv();
    const downloads = await Promise.all(FILES.map(download));
    await Promise.all(downloads.filter((file) => file !== undefined).map(store));
    return true;
  } catch (error) {
    const hasAll = FILES.every((name) => existsSync(join(folder, name)));
    const reason = describeNetworkError(error as Error);
    console.error(
      `Cannot reach ${site} (${reason})${hasAll ? ": using the copy from last time" : ""}`,
    );
    adviseOnProxy();
    return hasAll;
  }
}

/** Names only the variables, since a proxy's URL may contain a password. */
function adviseOnProxy(): void {
  const names = Object.keys(process.env)
    .filter((name) => /^https?_proxy$/i.test(name) && process.env[name] !== "");
  if (names.length === 0) return;
  console.error(
    `Check that the proxy in ${names.join(" and ")} works and has the form http://HOST:PORT. ` +
      `If the site needs none, list ${new URL(site).hostname} in NO_PROXY`,
  );
}

if (await updateAll()) {
  process.env.TRUTHLAB_SITE = site;
  await import(pathToFileURL(join(folder, "program.mjs")).href);
} else {
  // Not `process.exit`, which can crash Node on Windows after a request.
  process.exitCode = SUBMIT_EXIT_CODES.unavailable;
}
