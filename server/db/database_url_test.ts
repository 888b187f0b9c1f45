import assert from "node:assert/strict";
import { normalizeDatabaseUrl, readDatabaseServer, removeUrlSecrets } from "./database_url.ts";

Deno.test("a database URL names its server in any of libpq's ways", () => {
  const servers = {
    "postgres://ada@db.example:5433/site": ["db.example", "5433"],
    "postgresql://[::1]/site": ["::1", ""],
    "postgres://localhost:5433/site?host=/run/postgresql": ["/run/postgresql", "5433"],
    "postgres://ada@%2Frun%2Fmy%20sockets/site": ["/run/my sockets", ""],
    "postgres:///site?host=/tmp&port=6000": ["/tmp", "6000"],
    "postgres://ada:secret@/site?host=/tmp": ["/tmp", ""],
  };
  for (const [url, [host, port]] of Object.entries(servers)) {
    assert.deepEqual(readDatabaseServer(normalizeDatabaseUrl(url)!), { host, port }, url);
  }
});

Deno.test("a database URL is refused unless a permission can name its one server", () => {
  for (
    const url of [
      "postgres:///site",
      "postgres://db.example",
      "postgres://one,two/site",
      "postgres:///site?host=/a,/b",
      "postgres://db.example/site?port=many",
    ]
  ) assert.equal(normalizeDatabaseUrl(url), undefined, url);
});

Deno.test("removeUrlSecrets() keeps the socket, and no password", () => {
  assert.equal(
    removeUrlSecrets("postgres:///site?password=secret&host=/tmp"),
    "postgres:///site?host=/tmp",
  );
});
