import assert from "node:assert/strict";
import { createCookieJar } from "./cookies.ts";

const {
  createDeletionHeader,
  read,
  readWithAnyPrefix,
  createSetCookieHeader,
} = createCookieJar(({ url }) => url.startsWith("https:"));

function request(cookie: string, scheme = "https"): Request {
  return new Request(`${scheme}://site.test/`, { headers: { cookie } });
}

Deno.test("createCookieJar() sets cookies with the __Host- prefix over HTTPS", () => {
  assert.equal(
    createSetCookieHeader(request(""), "session", { value: "s", maxAge: 60 }),
    "__Host-session=s; Max-Age=60; Path=/; HttpOnly; Secure; SameSite=Lax",
  );
  assert.equal(
    createSetCookieHeader(request("", "http"), "session", { value: "s", maxAge: 60 }),
    "session=s; Max-Age=60; Path=/; HttpOnly; SameSite=Lax",
  );
});

Deno.test("createCookieJar() lets forms of other sites send a cookie, but only over HTTPS", () => {
  const cookie = { value: "s", maxAge: 60, isForOtherSites: true };

  assert.match(createSetCookieHeader(request(""), "login", cookie), /; Secure; SameSite=None$/);
  assert.match(
    createSetCookieHeader(request("", "http"), "login", cookie),
    /; HttpOnly; SameSite=Lax$/,
  );
});

Deno.test("createCookieJar() ignores cookies that another site could have set", () => {
  const withBothCookies = request("session=theirs; __Host-session=ours; session=theirs");
  const withoutPrefix = request("session=theirs");

  assert.equal(read(withBothCookies, "session"), "ours");
  assert.equal(readWithAnyPrefix(withBothCookies, "session"), "ours");
  assert.match(createDeletionHeader(withBothCookies, "session"), /^__Host-session=; Max-Age=0/);
  assert.equal(read(withoutPrefix, "session"), undefined);
});

Deno.test("createCookieJar() still reads and deletes cookies that were set before the site used HTTPS", () => {
  const withoutPrefix = request("session=early");

  assert.equal(readWithAnyPrefix(withoutPrefix, "session"), "early");
  assert.match(createDeletionHeader(withoutPrefix, "session"), /^session=; Max-Age=0/);
});

Deno.test("createCookieJar() keeps to the prefix if a proxy does not mention HTTPS", () => {
  const unmarked = request("session=theirs; __Host-session=ours", "http");

  assert.equal(read(unmarked, "session"), "ours");
  assert.match(createDeletionHeader(unmarked, "session"), /^__Host-session=;.*; Secure/);
});
