import { waitUntil } from "@/tests/support/wait_until.ts";
import { findFreePort } from "../../test/start_postgres.ts";
import { findTestProgram } from "../../test/test_programs.ts";
import { MissingProgramError } from "../require_program.ts";

export interface Nginx extends AsyncDisposable {
  readonly url: string;
}

/** Starts nginx on loopback with the configuration in docs/deployment.md, but without TLS. */
export async function startNginx(siteUrl: string): Promise<Nginx> {
  // Debian has it in /usr/sbin, which is not on every PATH.
  const names = ["nginx", "../sbin/nginx"];
  const nginx = await findTestProgram({ names, debianPackages: ["nginx-light"] });
  if ("advice" in nginx) throw new MissingProgramError(nginx.advice);
  const [folder, port] = [await Deno.makeTempDir(), findFreePort()];
  const docs = await Deno.readTextFile("docs/deployment.md");
  const documented = docs.match(/^nginx:\n\n((?: {4}.*\n)+)/m)![1]
    .replace(/listen .*/, `listen 127.0.0.1:${port};`)
    .replaceAll(/ssl_.*/g, "")
    .replaceAll("http://127.0.0.1:8000", siteUrl);
  const tempPaths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
    .map((name) => `${name}_temp_path ${name};`);
  await Deno.writeTextFile(
    `${folder}/nginx.conf`,
    `daemon off; master_process off; pid nginx.pid;
    events { ${docs.match(/worker_connections \d+;/)![0]} }
    http { access_log off; ${tempPaths.join(" ")} ${documented} }`,
  );
  const process = new Deno.Command(nginx.path, {
    args: ["-p", folder, "-e", "error.log", "-c", "nginx.conf"],
    stdin: "null",
  }).spawn();
  const url = `http://127.0.0.1:${port}`;
  await waitUntil(
    "nginx answers",
    () => fetch(`${url}/robots.txt`).then((r) => r.text(), () => null),
  );
  return {
    url,
    async [Symbol.asyncDispose]() {
      process.kill();
      await process.status;
      await Deno.remove(folder, { recursive: true });
    },
  };
}
