/**
 * Compares the declarations in the engine's guide with the engine's types. They are in `typescript`
 * blocks, while the examples that `engine_test.ts` runs are in `ts` blocks.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import ts from "typescript";
import { ROOT } from "@/files/root.ts";
import { readEngineGuide } from "@/tools/build/content/read_engine_guide.ts";

const GUIDE = await readEngineGuide(ROOT);

const DECLARATIONS = [...GUIDE.matchAll(/^```typescript\n(.*?)^```/gms)].map(([, code]) => code)
  .join("\n");

const PRELUDE = `
import * as engine from "./engine/mod.ts";
import type { Model, Random, ValueDraws, Violation } from "./engine/mod.ts";
// Makes optional fields required and parameters covariant, so that an invented field is an error.
type Shape<T> = T extends Random | ValueDraws ? T
  : T extends (...args: infer Args) => infer Result ? [Shape<Args>, Shape<Result>]
  : T extends object ? { readonly [Key in keyof T]-?: Shape<T[Key]> }
  : T;
type Assignable<From extends To, To> = From;
`;

/** Returns code that compiles if the guide's type is right. It may leave out optional fields. */
function compare(name: string, documented: string, real: string): string {
  return `type ${name}Fits = Assignable<${real}, ${documented}>;
type ${name}Exists = Assignable<Shape<${real}>, Shape<${documented}>>;`;
}

function listTypeErrors(source: string): string[] {
  const path = `${ROOT}/guide.ts`;
  const options = {
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    module: ts.ModuleKind.Preserve,
    lib: ["lib.esnext.d.ts"],
    types: [],
  };
  const host = ts.createCompilerHost(options);
  const { readFile } = host;
  host.readFile = (name) => name === path ? source : readFile(name);
  const program = ts.createProgram([path], options, host);
  const file = program.getSourceFile(path)!;
  return [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)]
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, "\n"));
}

test("the guide's signatures and types are those of the engine", () => {
  const functions = [...DECLARATIONS.matchAll(/^declare function (\w+)/gm)].map(([, name]) =>
    compare(name, `typeof ${name}`, `typeof engine.${name}`)
  );
  const types = [...DECLARATIONS.matchAll(/^(?:type|interface) (\w+)/gm)]
    .map(([, name]) => {
      // The other direction finds an invented member of a union.
      return `${compare(name, name, `engine.${name}`)}
type ${name}Members = Assignable<${name}, Partial<engine.${name}>>;`;
    });

  assert.ok(functions.length > 0 && types.length > 0);
  assert.deepEqual(listTypeErrors([PRELUDE, DECLARATIONS, ...functions, ...types].join("\n")), []);
});
