import assert from "node:assert/strict";
import { readHttpRequest } from "./read_http_request.ts";

Deno.test("GET reads, PUT sets and POST adds", () => {
  assert.deepEqual(readHttpRequest("GET", "/a%20b", ""), { op: "get", key: "a b" });
  assert.deepEqual(readHttpRequest("PUT", "/x", "42\n"), { op: "put", key: "x", value: 42 });
  assert.deepEqual(readHttpRequest("POST", "/x", "-1"), { op: "add", key: "x", amount: -1 });
});

Deno.test("a request past a limit is refused", () => {
  const refusals = [
    [405, "DELETE", "/x", ""],
    [400, "GET", "/", ""],
    [400, "GET", "/%", ""],
    [400, "GET", "/x?value=1", ""],
    [414, "GET", `/${"x".repeat(101)}`, ""],
    ...["", "1.5", "ten", "10000000001"].map((body) => [400, "PUT", "/x", body] as const),
  ] as const;

  for (const [status, method, target, body] of refusals) {
    assert.throws(() => readHttpRequest(method, target, body), { status });
  }
});
