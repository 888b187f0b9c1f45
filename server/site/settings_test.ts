import assert from "node:assert/strict";
import { readSettings } from "./settings.ts";

function settingsOf(env: Readonly<Record<string, string>>) {
  return readSettings({ get: (name) => env[name] });
}

Deno.test("readSettings() has defaults for all settings, and treats empty ones as unset", () => {
  const emptyVariables = { PORT: "", TRUST_PROXY: "", GRADERS: "", OIDC_ISSUER: "" };

  for (const env of [{}, emptyVariables] as Record<string, string>[]) {
    const { hostname, port, dataDir, trustsProxy, provider } = settingsOf(env);

    assert.deepEqual([hostname, port, dataDir, trustsProxy], ["127.0.0.1", 8000, "data", false]);
    assert.equal(provider, undefined);
  }
});

Deno.test("readSettings() has the deep check on, unless DEEP_CHECK is 0", () => {
  const results = ["", "1", "0"].map((DEEP_CHECK) => settingsOf({ DEEP_CHECK }).hasDeepCheck);

  assert.deepEqual(results, [true, true, false]);
});

Deno.test("readSettings() explains an invalid setting without repeating secrets", () => {
  const client = { OIDC_CLIENT_ID: "truthlab", OIDC_CLIENT_SECRET: "a secret" };
  const issuer = { OIDC_ISSUER: "https://id.example.org" };
  const cases: [Record<string, string>, RegExp][] = [
    [{ PORT: "abc" }, /^PORT is "abc": set it to a number from 0 to 65535$/],
    [{ TRUST_PROXY: "false" }, /^TRUST_PROXY is "false": set it to 1, or to 0$/],
    [{ GRADER_REQUIRE_OS_SANDBOX: "yes" }, /^GRADER_REQUIRE_OS_SANDBOX is "yes": set it to 1/],
    [{ DATABASE_URL: "mysql://a:secret@b/c" }, /^DATABASE_URL is not the address of a PostgreSQL/],
    [{ METRICS_TOKEN: "secret" }, /^METRICS_TOKEN is invalid: use at least 20/],
    [{ SITE_OPERATOR: "a".repeat(101) }, /^SITE_OPERATOR is too long: use at most 100/],
    [{ SITE_HELP: "javascript:alert(1)" }, /^SITE_HELP is "javascript:.*: set it to an e-mail/],
    [{ SITE_HELP: "forum.example.org" }, /^SITE_HELP is "forum/],
    [client, /^OIDC_ISSUER, .* belong together: set all three, or none$/],
    [issuer, /belong together: set all three, or none$/],
    [{ ...client, ...issuer, OIDC_CLIENT_SECRET: "" }, /belong together/],
    [{ ...client, OIDC_ISSUER: "http://id.example.org" }, /^OIDC_ISSUER is "http:.*: set it to/],
    [{ ...client, OIDC_ISSUER: "id.example.org" }, /^OIDC_ISSUER is "id\.example\.org"/],
    [
      { ...client, ...issuer, OIDC_HOSTS: "a.example,--allow-run" },
      /has "--allow-run": write HOST/,
    ],
  ];

  for (const [env, expected] of cases) {
    assert.throws(() => settingsOf(env), (error: Error) => {
      assert.equal(error.name, "StartError");
      assert.match(error.message, expected);
      assert.doesNotMatch(error.message, /secret/);
      return true;
    });
  }
});

Deno.test("SITE_HELP is an e-mail address or a URL", () => {
  const readHelpUrl = (SITE_HELP: string) => settingsOf({ SITE_HELP }).operator.helpUrl;

  assert.equal(readHelpUrl("help@example.org"), "mailto:help@example.org");
  assert.equal(readHelpUrl("mailto:help@example.org"), "mailto:help@example.org");
  assert.equal(readHelpUrl("https://example.org/@course"), "https://example.org/@course");
  assert.equal(readHelpUrl(""), undefined);
});

Deno.test("readSettings() ignores the HOST that conda's compilers set", () => {
  const hosts = ["x86_64-conda-linux-gnu", "arm64-apple-darwin20.0.0", "lab-linux-3"];

  assert.deepEqual(hosts.map((HOST) => settingsOf({ HOST }).hostname), [
    "127.0.0.1",
    "127.0.0.1",
    "lab-linux-3",
  ]);
});

Deno.test("readSettings() warns of settings that have no effect", () => {
  const mail = { SMTP_URL: "smtp://localhost", MAIL_FROM: "a@b.example" };
  const warn = (env: Record<string, string>) => settingsOf(env).warnings.join();

  assert.equal(warn({ ...mail, SITE_URL: "https://b.example/", EXERCISES_DIR: "" }), "");
  assert.match(warn({ ...mail, SITE_URL: "https://b.example/lab" }), /host name of its own/);
  assert.match(warn({ EXERCISES_DIR: "own" }), /Copy your exercises into the clone/);
  assert.match(warn({ OIDC_NAME: "Campus" }), /also set OIDC_ISSUER/);
});
