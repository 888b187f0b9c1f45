import assert from "node:assert/strict";
import { StartError } from "../start_error.ts";
import { type MailSettings, readMailSettings } from "./mail_settings.ts";

function read(changes: Record<string, string>): MailSettings {
  const variables = {
    ...{ SMTP_URL: "smtp://ada:p%40ss@mail.example", MAIL_FROM: "lab@uni.example" },
    ...{ SITE_URL: "https://lab.uni.example/", ...changes },
  };
  return readMailSettings(new Map(Object.entries(variables)))!;
}

Deno.test("readMailSettings() needs all settings, or none", () => {
  assert.equal(readMailSettings(new Map()), undefined);
  const { port, password, siteUrl } = read({});
  assert.deepEqual([port, password, siteUrl], [587, "p@ss", "https://lab.uni.example"]);
  assert.throws(() => read({ SITE_URL: "" }), /belong together/);
  assert.throws(() => read({ MAIL_FROM: "lab" }), /MAIL_FROM/);
});

Deno.test("readMailSettings() reads the sender, with or without quotation marks", () => {
  assert.equal(read({ MAIL_FROM: "lab@[192.0.2.1]" }).from.address, "lab@[192.0.2.1]");
  const address = "lab@uni.example";
  for (const MAIL_FROM of [address, `"${address}"`, `<${address}>`, `${address}>`]) {
    assert.deepEqual(read({ MAIL_FROM }).from, { name: "", address });
  }
  for (const text of ["CS, Fall <@>", "CS, Fall @", '"CS, Fall" <@>', "'CS, Fall <@>'"]) {
    const MAIL_FROM = text.replace("@", address);
    assert.deepEqual(read({ MAIL_FROM }).from, { name: "CS, Fall", address });
  }
});

Deno.test("readMailSettings() says how to write a password in the URL, and never shows it", () => {
  const urls = ["secret%", "12/secret", "12?secret", "12#secret", "se/secret"]
    .map((password) => `smtps://ada:${password}@mail.example`);
  for (const url of [...urls, "http://ada:secret@mail.example"]) {
    assert.throws(
      () => read({ SMTP_URL: url }),
      (error) => error instanceof StartError && /^(?!.*secret)SMTP_URL.*%2F/.test(error.message),
      url,
    );
  }
  assert.equal(read({ SMTP_URL: "smtps://a:%25%2F%3F%23%3A@mail.example/" }).password, "%/?#:");
});

Deno.test("a password or smtps:// needs a trusted certificate, except on this machine", () => {
  const remoteHosts = ["mail.example", "192.0.2.1", "[2001:db8::1]", "127.0.0.1.example"];
  for (const host of [...remoteHosts, "LocalHost", "127.0.1.1", "[0:0::1]"]) {
    const isRemote = remoteHosts.includes(host);
    assert.deepEqual(
      ["smtp://", "smtp://ada:secret@", "smtps://"]
        .map((start) => read({ SMTP_URL: start + host }).requiresTrustedTls),
      [false, isRemote, isRemote],
      host,
    );
  }
});
