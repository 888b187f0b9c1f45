import assert from "node:assert/strict";
import { toApiError } from "./api_error.ts";

const explain = (status: number, body = "", headers = {}) =>
  toApiError(new Response(null, { status, headers }), body).message;

Deno.test("toApiError() gives the site's own reason, or else explains the status", () => {
  for (const status of [403, 404, 429, 503]) {
    assert.equal(
      explain(status, '{"error":{"message":"Not before Monday."}}'),
      "Not before Monday.",
    );
  }
  assert.match(explain(502, "<html>"), /The server has a problem/);
  assert.match(explain(403), /Reload the page/);
  assert.match(explain(429, "", { "Retry-After": "7" }), /in 7 seconds/);
  assert.match(explain(418, "?"), /418/);
});
