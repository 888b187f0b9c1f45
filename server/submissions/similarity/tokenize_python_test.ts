import assert from "node:assert/strict";
import * as fc from "fast-check";
import { tokenizePython } from "./tokenize_python.ts";

const kindsOf = (source: string) => tokenizePython(source).map(({ kind }) => kind).join(" ");

Deno.test("tokenizePython() ignores names, literals, annotations, comments and layout", () => {
  const source = `from api import NodeId
type Clock = dict[NodeId, int]

def merge(a: Clock, b: dict[str, int] = {}) -> tuple[Clock, int]:
    """Returns the larger of both. # Not a comment, and isn't over.
    """
    out: Clock = dict(a)  # A "copy
    self.count: int = 0x1F
    for node in b:
        out[node] = max(out.get(node, 1e-3), b[node])
    return out, f"{a} # \\" done"
`;
  const copied = `import math\r
def größer(left, right={},):\r
\tresult = dict(left); me.n = 5\r
\tfor key in right:\r
\t\tresult[key] = max(\r
  result.get(key, .5),\r
  right[key],\r
\t\t)\r
\treturn \\\r
 result, rb'x'`;

  assert.equal(kindsOf(copied), kindsOf(source));
});

Deno.test("tokenizePython() keeps keywords, operators and the ends of blocks", () => {
  assert.equal(
    kindsOf("while a:\n  if b[1:] != 'c':\n    d //= 2\ne = {f: lambda g: g ** 2}"),
    "while name : if name [ number : ] != string : name //= number dedent dedent " +
      "name = { name : lambda name : name ** number }",
  );
  assert.equal(kindsOf("match a:\n  case B: pass"), "name name : name name : pass");
});

Deno.test("tokenizePython() returns the line of each token", () => {
  const tokens = tokenizePython('"""One\ntwo"""\n\nif (a\n  ):\n  b\n\nc');

  assert.deepEqual(tokens.map(({ line }) => line), [4, 4, 4, 5, 5, 6, 6, 8]);
});

Deno.test("tokenizePython() accepts any text", async () => {
  const unit = fc.constantFrom(...`'"\\\n\r ;:#()[]=,.a1😀`, '"""', "def ", "->", "import ");
  await fc.assert(fc.property(fc.string({ unit, maxLength: 40 }), (source) => {
    const lines = tokenizePython(source).map(({ line }) => line);

    assert.deepEqual(lines, lines.toSorted((one, other) => one - other));
    assert.ok(lines.every((line) => line <= source.split("\n").length));
  }));
  assert.equal(kindsOf(`a = """${"\\".repeat(65_001)}`), "name = string");
});
