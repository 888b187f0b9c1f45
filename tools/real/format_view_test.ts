import assert from "node:assert/strict";
import { formatView, type View } from "./format_view.ts";

const FIRST_TERM = { term: 1, length: 240 };
const VIEW: View = {
  heading: [`Store: yours, from ${"long/".repeat(20)}program.ts`],
  nodes: [
    {
      id: "n1",
      state: "down",
      pid: undefined,
      status: { role: "leader", term: 1, log: [FIRST_TERM] },
    },
    {
      id: "n2",
      state: "leader",
      pid: 77,
      status: { role: "leader", term: 2, log: [FIRST_TERM, { term: 2, length: 120 }] },
    },
  ],
  answeredCount: 700,
  waitingCount: 0,
  events: ["curl read \x1b[2J"],
  http: { ports: [1, 2, 3], tokenPath: "/tmp/truthlab-jhuZjL/auth" },
};

Deno.test("logs are drawn to one scale, and a key's name cannot move the cursor", () => {
  const text = formatView(VIEW, { columns: 80, rows: 24 }).join("\n");

  assert.match(text, /^n1 +down +1 +240 {2}1{24}\nn2 +77 +leader +2 +360 {2}1{24}2{12}$/m);
  assert.ok(text.includes("curl read") && !text.includes("\x1b"));
});

Deno.test("the view fits small terminals, and keeps the nodes and the keys", () => {
  for (const [columns, rows] of [[80, 24], [64, 14], [40, 20], [20, 6]]) {
    const lines = formatView(VIEW, { columns, rows });

    assert.ok(lines.length <= rows && lines.every((line) => line.length <= columns));
    assert.match(lines.join("\n"), /^n2 .*leader[^]*^\[k\] kill/m);
  }
});

Deno.test("a curl line is never cut, even with the long temporary folder of macOS", () => {
  const tokenPath = "/var/folders/zz/zyxvpxvq6csfxvn_n0000000000000/T/truthlab-jhuZjL/auth";
  const view = { ...VIEW, http: { ports: [8151, 8152, 8153], tokenPath } };
  const draw = (columns: number) => formatView(view, { columns, rows: 24 }).join("\n");

  for (const columns of [80, 112, 130]) {
    const command = `curl -K ${tokenPath} -X PUT -d 42 127.0.0.1:8151/seats`;
    assert.ok(draw(columns).replaceAll("\\\n  ", "").includes(command), draw(columns));
  }
  assert.doesNotMatch(draw(70), /curl -K/);
});
