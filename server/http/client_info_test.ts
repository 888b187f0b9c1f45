import assert from "node:assert/strict";
import { createClientInfo } from "./client_info.ts";

const PEER = { transport: "tcp", hostname: "10.0.0.9", port: 1 } as const;

function request(headers: Record<string, string> = {}, url = "http://localhost/"): Request {
  return new Request(url, { headers });
}

Deno.test("createClientInfo() uses proxy headers only if the proxy is trusted", () => {
  const forwarded = request({
    "x-forwarded-proto": "https",
    "x-forwarded-for": "6.6.6.6, 1.2.3.4",
  });
  const [withoutProxy, behindProxy] = [createClientInfo(false), createClientInfo(true)];

  assert.equal(withoutProxy.isSecure(forwarded), false);
  assert.equal(withoutProxy.readIpAddress(forwarded, PEER), "10.0.0.9");
  assert.equal(behindProxy.isSecure(forwarded), true);
  assert.equal(
    behindProxy.readIpAddress(forwarded, PEER),
    "1.2.3.4",
    "addresses sent by the client itself are ignored",
  );
});

Deno.test("createClientInfo() falls back to the connection if there are no proxy headers", () => {
  const behindProxy = createClientInfo(true);

  assert.equal(behindProxy.isSecure(request()), false);
  assert.equal(behindProxy.isSecure(request({}, "https://localhost/")), true);
  assert.equal(behindProxy.readIpAddress(request(), PEER), "10.0.0.9");
});

Deno.test("createClientInfo() reports ignored proxy headers only once", () => {
  const reports: { trustsProxy: boolean }[] = [];
  const forwarded = { headers: { "x-forwarded-for": "192.0.2.1" } };
  for (const trustsProxy of [false, true]) {
    const { isSecure } = createClientInfo(trustsProxy, () => reports.push({ trustsProxy }));
    isSecure(new Request("http://site.test/"));
    for (let times = 0; times < 2; times++) isSecure(new Request("http://site.test/", forwarded));
  }

  assert.deepEqual(reports, [{ trustsProxy: false }]);
});

Deno.test("createClientInfo() removes the port and brackets of a forwarded address", () => {
  const read = (text: string) =>
    createClientInfo(true).readIpAddress(request({ "x-forwarded-for": text }), PEER);

  for (const address of ["192.0.2.8", "2001:db8::8", "::ffff:192.0.2.8"]) {
    for (const text of [address, `${address}:50001`, `[${address}]`, `[${address}]:443`]) {
      assert.equal(read(text), address);
    }
  }
});
