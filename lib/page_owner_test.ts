import assert from "node:assert/strict";
import { compareOwners, NOBODY } from "./page_owner.ts";

Deno.test("compareOwners() accepts an account's page only for the same account", () => {
  assert.equal(compareOwners("account-1", "account-1"), "own");
  assert.equal(compareOwners("account-1", "account-2"), "other-account");
  assert.equal(compareOwners("account-1", "visitor-2"), "signed-out");
  assert.equal(compareOwners("account-1", NOBODY), "signed-out");
});

Deno.test("compareOwners() accepts a guest's page for any guest, and only for the account that they created", () => {
  assert.equal(compareOwners(NOBODY, "visitor-1"), "own");
  assert.equal(compareOwners("visitor-1", NOBODY), "own");
  assert.equal(compareOwners("visitor-1", "account-1"), "own");
  assert.equal(compareOwners("visitor-1", "account-2"), "other-account");
  assert.equal(compareOwners(NOBODY, "account-2"), "other-account");
  assert.equal(compareOwners("visitor-1", "visitor-2"), "own");
});
