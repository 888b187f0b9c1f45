/** Starts the real nginx and Caddy on loopback, in front of a site. */
import { waitUntil } from "@/tests/support/wait_until.ts";
import { findFreePort } from "@/tools/test/start_postgres.ts";

export interface RunningProxy extends AsyncDisposable {
  readonly url: string;
}

export interface ProxyOptions {
  /** Path of the program. */
  readonly program: string;
  readonly siteUrl: string;
  /** A configuration in the form of the manual's. Default: that one. */
  readonly config?: string;
  /** Folder with `cert.pem` and `key.pem` for localhost. Without it, the proxy serves plain HTTP. */
  readonly certificates?: string;
}

const MANUAL = await Deno.readTextFile("docs/deployment.md");

export function startNginx(options: ProxyOptions): Promise<RunningProxy> {
  const { siteUrl, certificates, config = MANUAL.match(/nginx:\n\n((?: {4}.*\n)+)/)![1] } = options;
  const port = findFreePort();
  const listen = certificates === undefined
    ? `listen 127.0.0.1:${port};`
    : `listen 127.0.0.1:${port} ssl; ssl_certificate ${certificates}/cert.pem;
      ssl_certificate_key ${certificates}/key.pem;`;
  const server = config.replaceAll(/ssl_.*/g, "").replace(/listen [^;]*;/, listen)
    .replaceAll("http://127.0.0.1:8000", siteUrl);
  const tempPaths = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
    .map((name) => `${name}_temp_path ${name};`);
  const text = `daemon off; master_process off; pid nginx.pid;
    events { ${MANUAL.match(/worker_connections \d+;/)![0]} }
    http { access_log off; ${tempPaths.join(" ")} ${server} }`;
  return start({ ...options, port, text }, ["-p", ".", "-e", "stderr", "-c", "config"]);
}

export function startCaddy(options: ProxyOptions): Promise<RunningProxy> {
  const { siteUrl, certificates } = options;
  const { config = MANUAL.match(/^ {4}truthlab\.example\.org \{\n(?: {4}.*\n)+/m)![0] } = options;
  const port = findFreePort();
  const head = `https://localhost:${port} {
    bind 127.0.0.1
    tls ${certificates}/cert.pem ${certificates}/key.pem`;
  const site = config.replace("truthlab.example.org {", head)
    .replace("127.0.0.1:8000", new URL(siteUrl).host);
  const text = `{\nadmin off\nauto_https off\nlog {\nlevel error\n}\n}\n${site}`;
  return start({ ...options, port, text }, ["run", "--adapter", "caddyfile", "--config", "config"]);
}

async function start(
  { program, certificates, port, text }: ProxyOptions & { port: number; text: string },
  args: string[],
): Promise<RunningProxy> {
  const folder = await Deno.makeTempDir();
  await Deno.writeTextFile(`${folder}/config`, text);
  const env = { XDG_CONFIG_HOME: folder, XDG_DATA_HOME: folder };
  const process = new Deno.Command(program, { args, env, cwd: folder, stdin: "null" }).spawn();
  const stop = async () => {
    process.kill();
    await process.status;
    await Deno.remove(folder, { recursive: true });
  };
  const connect = () => Deno.connect({ hostname: "127.0.0.1", port }).catch(() => null);
  (await waitUntil("the proxy listens", connect)).close();
  const url = certificates === undefined ? `http://127.0.0.1:${port}` : `https://localhost:${port}`;
  return { url, [Symbol.asyncDispose]: stop };
}
