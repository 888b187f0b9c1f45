import assert from "node:assert/strict";
import { formatStartForLog, formatStartForTerminal } from "./start_message.ts";

const FACTS = {
  url: "http://127.0.0.1:8000/",
  localUrl: "http://localhost:8000/",
  token: "teach-abc",
  sandboxLayers: "fuel",
  dataDir: "data",
};

Deno.test("the first start on a terminal shows the site, the instructor's link and the sandbox", () => {
  const [ready, teach, sandbox, ...others] = formatStartForTerminal(FACTS).trim().split("\n");

  assert.equal(ready, "Truthlab is ready: http://localhost:8000/");
  assert.match(teach, /^To teach, open +http:\/\/localhost:8000\/teach\/open#teach-abc /);
  assert.equal(sandbox, "Sandbox: fuel");
  assert.equal(others.length, 1);
});

Deno.test("a start message has one line for each open task", () => {
  const facts = { ...FACTS, token: undefined, sandboxAdvice: "install the package bubblewrap" };

  assert.equal(
    formatStartForTerminal(facts).split("\n")[2],
    "To do: install the package bubblewrap",
  );
  assert.match(formatStartForLog(facts), /^ {2}The sandbox is incomplete: install .* bubblewrap$/m);
});

Deno.test("a start that is open to the network names the setting that closes it", () => {
  for (const format of [formatStartForTerminal, formatStartForLog]) {
    assert.match(format({ ...FACTS, isOpenToNetwork: true }), /run programs.*MEMBERS_ONLY=1/);
  }
});
