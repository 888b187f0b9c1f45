/**
 * Checks the health of a site, for containers and timers. The exit code is 0 if the site is
 * healthy.
 */
const [url = "http://127.0.0.1:8000"] = Deno.args;

/** Ignores HTTP_PROXY, which containers inherit from their host. A proxy cannot reach this machine. */
function connectDirectly(url: string): Deno.HttpClient | undefined {
  const { protocol, hostname, port } = new URL(url);
  if (protocol !== "http:" || !["127.0.0.1", "localhost"].includes(hostname)) return undefined;
  return Deno.createHttpClient({ proxy: { transport: "tcp", hostname, port: Number(port || 80) } });
}

try {
  const response = await fetch(new URL("/healthz", url), { client: connectDirectly(url) });
  console.log(await response.text());
  Deno.exit(response.ok ? 0 : 1);
} catch (error) {
  console.error(`${url} does not answer: ${(error as Error).message}`);
  Deno.exit(1);
}
