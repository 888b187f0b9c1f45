import assert from "node:assert/strict";
import { startSite } from "@/tests/server/start_site.ts";
import { PATIENCE_MS } from "@/tests/support/wait_until.ts";

const PUBLIC_HOST = "truthlab.example.org:8443";
/** Values of nginx's variables for a visitor of PUBLIC_HOST. */
const NGINX_VARIABLES: Readonly<Record<string, string>> = {
  $http_host: PUBLIC_HOST,
  $host: "truthlab.example.org",
};

/** Posts an empty form, and returns the status. `fetch` cannot set the Host header. */
async function post(url: URL, host: string, origin: string): Promise<number> {
  const connection = await Deno.connect({ hostname: url.hostname, port: Number(url.port) });
  const headers = [
    `Host: ${host}`,
    `Origin: ${origin}`,
    "Content-Type: application/x-www-form-urlencoded",
    "Content-Length: 0",
    "Connection: close",
  ];
  const request = `POST /account/sign-in HTTP/1.1\r\n${headers.join("\r\n")}\r\n\r\n`;
  await connection.write(new TextEncoder().encode(request));
  const signal = AbortSignal.timeout(PATIENCE_MS);
  const body = connection.readable.pipeThrough(new TransformStream(), { signal });
  const response = await new Response(body).text();
  return Number(response.split(" ")[1]);
}

Deno.test("forms work behind the nginx of the docs, also on a port other than 443", async () => {
  const [, variable] = (await Deno.readTextFile("docs/deployment.md"))
    .match(/proxy_set_header Host (\S+);/)!;
  const site = await startSite(undefined, { GRADERS: "0" });
  try {
    const url = new URL(site.url);

    assert.equal(await post(url, NGINX_VARIABLES[variable], `https://${PUBLIC_HOST}`), 422);
    assert.equal(await post(url, NGINX_VARIABLES[variable], "https://truthlab.example.org"), 403);
  } finally {
    await site.stop();
  }
});
