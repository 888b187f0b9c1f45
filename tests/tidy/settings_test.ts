import assert from "node:assert/strict";
import { readSettings } from "@/server/site/settings.ts";
import { SETTINGS_VARIABLES } from "@/tools/commands.mjs";

/**
 * Settings of an OpenID Connect provider. With them, the site also reads the provider's optional
 * settings.
 */
const PROVIDER: Readonly<Record<string, string>> = {
  OIDC_ISSUER: "https://id.example.org",
  OIDC_CLIENT_ID: "truthlab",
  OIDC_CLIENT_SECRET: "secret",
};

Deno.test("the site has permission to read every setting, and the manual lists it", async () => {
  const read = new Set<string>();
  readSettings({
    get(name) {
      read.add(name);
      return PROVIDER[name];
    },
  });
  const manual = await Deno.readTextFile("docs/settings.md");

  assert.deepEqual(SETTINGS_VARIABLES.toSorted(), [...read].sort());
  assert.deepEqual(SETTINGS_VARIABLES.filter((name) => !manual.includes(`\`${name}\``)), []);
});
