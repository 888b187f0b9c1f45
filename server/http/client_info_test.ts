import assert from "node:assert/strict";
import { type ClientInfoOptions, createClientInfo, isFromOutside } from "./client_info.ts";

const FORWARDED = { "x-forwarded-proto": "https", "x-forwarded-for": "6.6.6.6, 1.2.3.4" };
const LOCAL_URL = "http://127.0.0.1:8000";

function toPeer(hostname: string): Deno.Addr {
  return { transport: "tcp", hostname, port: 1 };
}

/** Returns the origin and the address of a request from a peer. */
function read(peer: string, headers: Record<string, string>, options?: ClientInfoOptions) {
  const request = new Request(LOCAL_URL, { headers });
  const clientInfo = createClientInfo(options);
  clientInfo.accept(request, toPeer(peer));
  const origin = clientInfo.readOrigin(request);
  assert.equal(clientInfo.isSecure(request), origin.startsWith("https:"));
  return [origin, clientInfo.readIpAddress(request, toPeer(peer))];
}

Deno.test("createClientInfo() trusts a proxy on this machine, and others only if told to", () => {
  const trusted = ["https://127.0.0.1:8000", "1.2.3.4"];

  for (const peer of ["127.0.0.1", "127.0.1.1", "::1", "::ffff:127.0.0.1"]) {
    assert.deepEqual(read(peer, FORWARDED), trusted);
  }
  assert.deepEqual(read("10.0.0.9", FORWARDED), [LOCAL_URL, "10.0.0.9"]);
  assert.deepEqual(read("10.0.0.9", FORWARDED, { hostname: "10.0.0.9" }), trusted);
  assert.deepEqual(read("10.0.0.9", FORWARDED, { trustsProxy: true }), trusted);
  assert.deepEqual(read("10.0.0.9", {}, { trustsProxy: true }), [LOCAL_URL, "10.0.0.9"]);
});

Deno.test("createClientInfo() takes a hidden origin only from the site's own pages", () => {
  const page = "https://truthlab.example.org";

  for (const headers of [{ origin: page }, { referer: `${page}/teach` }]) {
    assert.equal(read("::1", { ...headers, "sec-fetch-site": "same-origin" })[0], page);
    assert.equal(read("::1", { ...headers, "sec-fetch-site": "cross-site" })[0], LOCAL_URL);
    assert.equal(read("10.0.0.9", { ...headers, "sec-fetch-site": "same-origin" })[0], LOCAL_URL);
  }
  assert.equal(read("::1", { origin: "null", "sec-fetch-site": "same-origin" })[0], LOCAL_URL);
});

Deno.test("createClientInfo() reports ignored proxy headers only once", () => {
  const reports: string[] = [];
  for (const peer of ["10.0.0.9", "127.0.0.1"]) {
    const { accept } = createClientInfo({ onIgnoredHeaders: () => reports.push(peer) });
    for (const headers of [{}, FORWARDED, FORWARDED]) {
      accept(new Request(LOCAL_URL, { headers }), toPeer(peer));
    }
  }

  assert.deepEqual(reports, ["10.0.0.9"]);
});

Deno.test("createClientInfo() removes the port and brackets of a forwarded address", () => {
  for (const address of ["192.0.2.8", "2001:db8::8", "::ffff:192.0.2.8"]) {
    for (const text of [address, `${address}:50001`, `[${address}]`, `[${address}]:443`]) {
      assert.equal(read("::1", { "x-forwarded-for": text })[1], address);
    }
  }
});

Deno.test("isFromOutside() tells other machines and proxies from a local browser", () => {
  const isOutside = (headers: Record<string, string>, url = LOCAL_URL, peer = "127.0.0.1") =>
    isFromOutside(new Request(url, { headers }), toPeer(peer));
  const own = { "sec-fetch-site": "same-origin" };

  assert.ok(!isOutside({ ...own, origin: LOCAL_URL }));
  assert.ok(!isOutside({ ...own, referer: "http://localhost:9000/a" }, "http://localhost:9000"));
  assert.ok(!isOutside({ "sec-fetch-site": "cross-site", origin: "https://example.org" }));
  assert.ok(isOutside({ ...own, origin: "https://example.org" }));
  assert.ok(!isOutside({}, "http://0.0.0.0:8000"));
  assert.ok(!isOutside({}, "http://truthlab.localhost:8000"));
  assert.ok(isOutside({ referer: "http://truthlab.example.org/" }));
  assert.ok(isOutside({}, "http://truthlab.example.org"));
  assert.ok(isOutside({}, LOCAL_URL, "10.0.0.9"));
  for (const name of ["forwarded", "via", "x-forwarded-for", "x-real-ip"]) {
    assert.ok(isOutside({ [name]: "a" }), name);
  }
});
