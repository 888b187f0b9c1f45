import assert from "node:assert/strict";
import * as fc from "fast-check";
import { parseLocalPath } from "./parse_local_path.ts";

Deno.test("parseLocalPath() accepts paths within the site", () => {
  assert.equal(parseLocalPath("/"), "/");
  assert.equal(parseLocalPath("/teach/people?q=a&b=//c#d"), "/teach/people?q=a&b=//c#d");
  assert.equal(parseLocalPath("/über/€"), "/%C3%BCber/%E2%82%AC");
});

Deno.test("parseLocalPath() rejects URLs of other sites, in any notation", () => {
  const elsewhere = ["", "a", "//a.example", "/\\a.example", "/\t/a.example", "/\n\\a.example"]
    .concat("\t//a.example", "https://a.example", "javascript:alert(1)", "/\t\\\r\n/a.example");
  for (const text of elsewhere) assert.equal(parseLocalPath(text), undefined, JSON.stringify(text));
  for (const text of ["/.//a.example", "/..//a.example", "/%2e//a.example", "/b/..//a.example"]) {
    assert.equal(parseLocalPath(text), "/a.example", text);
  }
});

Deno.test("parseLocalPath() returns a path that always stays on this site", async () => {
  const pieces = fc.constantFrom(
    "/",
    "\\",
    "\t",
    "\n",
    ".",
    "..",
    "%2e",
    "%09",
    "@",
    ":",
    "a.example",
    "?",
    "#",
    "€",
  );
  await fc.assert(fc.property(fc.array(pieces, { maxLength: 12 }), (parts) => {
    const path = parseLocalPath(`/${parts.join("")}`);
    if (path === undefined) return;
    assert.equal(new URL(path, "https://own.example/x/y").origin, "https://own.example");
    // Headers may contain only these characters.
    assert.match(path, /^\/[\x21-\x7e]*$/);
  }));
});
