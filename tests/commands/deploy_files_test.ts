/** The files in `deploy/`, and the examples in the manual for hosts. */
import assert from "node:assert/strict";
import { parse } from "yaml";
import { ALLOWED_SYSTEM_CALLS } from "@/sandbox/allowed_system_calls.ts";
import { LTI_KEY_FILE, SIGNING_KEY_FILE } from "@/server/data_files.ts";
import { BODY_BYTES_MAX } from "@/server/http/read_body.ts";
import { toRoutePattern } from "@/server/site/route_methods.ts";

const MEBIBYTE = 1024 * 1024;
const hosting = await Deno.readTextFile("docs/hosting.md");
const deployment = await Deno.readTextFile("docs/deployment.md");
const postgresql = await Deno.readTextFile("docs/postgresql.md");

interface ComposeService {
  readonly image: string;
  readonly env_file?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly security_opt: readonly string[];
  readonly mem_limit?: string;
  readonly pids_limit?: string;
  readonly ports?: readonly string[];
  readonly healthcheck?: { readonly test: string | readonly string[] };
}

async function readTruthlabServices(name: string): Promise<ComposeService[]> {
  const { services } = parse(await Deno.readTextFile(`deploy/${name}`), { merge: true });
  return Object.values<ComposeService>(services).filter(({ image }) => image === "truthlab");
}

async function* readSources(folder: string): AsyncGenerator<[path: string, text: string]> {
  for await (const { name, isDirectory } of Deno.readDir(folder)) {
    const path = `${folder}/${name}`;
    if (isDirectory) yield* readSources(path);
    else yield [path, await Deno.readTextFile(path)];
  }
}

/** Lists the routes that read a body with a limit of their own. */
async function listLargeBodies(): Promise<{ path: string; mebibytes: number }[]> {
  const routes = await Array.fromAsync(readSources("routes"));
  const sources = [...routes, ...await Array.fromAsync(readSources("server"))].flat().join("\n");
  return routes.flatMap(([file, text]) =>
    [...text.matchAll(/read(?:Form|Body)\(ctx\.req, (\w+)/g)].map(([, limit]) => ({
      path: toRoutePattern(file),
      mebibytes: Number(sources.match(`const ${limit} = (\\d+) \\* 1024 \\* 1024;`)?.[1]),
    }))
  );
}

/** Returns the largest body that the documented nginx accepts at a path, in MiB. */
function findNginxLimit(path: string): number {
  const locations = [
    ...deployment.matchAll(/location (?:([=~]) )?(\S+) \{\s+client_max_body_size (\d+)m;/g),
  ];
  const location = locations.find(([, kind, value]) => kind === "=" && value === path) ??
    locations.find(([, kind, value]) => kind === "~" && new RegExp(value).test(path)) ??
    locations.find(([, , value]) => value === "/");
  return Number(location?.[3]);
}

Deno.test("the documented nginx accepts every body that the site accepts", async () => {
  const limits = await Deno.readTextFile("docs/limits.md");
  const largeBodies = await listLargeBodies();

  assert.notEqual(largeBodies.length, 0);
  assert.ok(findNginxLimit("/api/submissions") * MEBIBYTE >= BODY_BYTES_MAX);
  for (const { path, mebibytes } of largeBodies) {
    assert.ok(findNginxLimit(path) >= mebibytes, `nginx must accept ${mebibytes} MiB at ${path}`);
    assert.ok(limits.includes(`| ${mebibytes} MiB within`), `docs/limits.md lacks ${path}`);
  }
});

Deno.test("every Truthlab service of the compose files reads the settings file", async () => {
  for (const name of ["compose.yaml", "compose.postgres.yaml"]) {
    const files = (await readTruthlabServices(name)).map(({ env_file }) => env_file?.join());

    assert.deepEqual(new Set(files), new Set(["${SETTINGS_FILE:-/dev/null}"]), name);
  }
});

Deno.test("all Truthlab services have limits, and the same options that Docker knows", async () => {
  const [site] = await readTruthlabServices("compose.yaml");

  const names = site.security_opt.map((option) => option.split("=")[0]);
  assert.deepEqual(names, ["no-new-privileges", "seccomp", "apparmor", "label"]);
  for (const service of [site, ...await readTruthlabServices("compose.postgres.yaml")]) {
    assert.deepEqual(service.security_opt, site.security_opt);
    assert.ok(service.mem_limit && service.pids_limit);
  }
});

Deno.test("the container allows every system call that the sandbox allows", async () => {
  const { syscalls } = JSON.parse(await Deno.readTextFile("deploy/seccomp.json"));
  const names = syscalls.flatMap((rule: { names: string[] }) => rule.names);

  assert.deepEqual(Object.keys(ALLOWED_SYSTEM_CALLS).filter((name) => !names.includes(name)), []);
});

Deno.test("a large host gets only as many graders as fit the limits", async () => {
  const folder = await Deno.makeTempDir();
  await Deno.writeTextFile(`${folder}/nproc`, "#!/bin/sh\necho 128", { mode: 0o755 });
  const count = async (memory: number | "max", threads: number | "max"): Promise<string> => {
    await Deno.writeTextFile(`${folder}/memory.max`, `${memory}\n`);
    await Deno.writeTextFile(`${folder}/pids.max`, `${threads}\n`);
    const args = ["-c", 'PATH="$0:$PATH" deploy/count_graders.sh "$0"', folder];
    return new TextDecoder().decode((await new Deno.Command("sh", { args }).output()).stdout)
      .trim();
  };

  assert.equal(await count(7_168 * MEBIBYTE, 4_096), "4");
  assert.equal(await count(1_024 * MEBIBYTE, 4_096), "2");
  assert.equal(await count("max", 4_096), "10");
  assert.equal(await count("max", "max"), "");
  await Deno.remove(folder, { recursive: true });
});

Deno.test("compose passes any password of PostgreSQL, and checks the port only of the site", async () => {
  const services = await readTruthlabServices("compose.postgres.yaml");

  assert.equal(services.length, 3);
  for (const { environment, healthcheck, ports } of services) {
    assert.equal(new URL(environment!.DATABASE_URL).password, "");
    assert.equal(environment!.PGPASSWORD, "${POSTGRES_PASSWORD}");
    assert.equal(String(healthcheck?.test) === "NONE", ports === undefined);
  }
});

Deno.test("the service covers no part of /proc, since the sandbox mounts its own", async () => {
  assert.doesNotMatch(
    await Deno.readTextFile("deploy/truthlab.service"),
    /^(?:ProtectKernelTunables|ProtectKernelLogs|ProtectHostname|ProcSubset)=/m,
  );
});

Deno.test("the documented backup for PostgreSQL has both keys", () => {
  const [command] = postgresql.match(/tar -cf truthlab-keys\.tar.*\n.*/)!;

  for (const file of [SIGNING_KEY_FILE, LTI_KEY_FILE]) assert.ok(command.includes(file), file);
});

Deno.test("the documented installation from git has the option that npm 12 needs", () => {
  assert.match(hosting.match(/npm install .*git\+.*/)![0], / --allow-git=/);
});
