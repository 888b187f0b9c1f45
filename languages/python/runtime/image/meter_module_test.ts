import assert from "node:assert/strict";
import * as fc from "fast-check";
import { meterModule } from "./meter_module.ts";

/** Instructions that leave the stack as it was, and the fuel that they must take. */
interface Code {
  readonly bytes: readonly number[];
  readonly fuel: number;
}

const [LOOP, END, DROP, CONST, EMPTY] = [0x03, 0x0b, 0x1a, 0x41, 0x40];
const DEPTH_MAX = 3;

function encodeSigned(value: number): number[] {
  const rest = value >> 7;
  const isLast = rest === (value & 64 ? -1 : 0);
  return isLast ? [value & 127] : [value & 127 | 128, ...encodeSigned(rest)];
}

const constant = (value: number) => [CONST, ...encodeSigned(value)];
const withLength = (bytes: number[]) => [...encodeSigned(bytes.length), ...bytes];
const section = (id: number, bytes: number[]) => [id, ...withLength(bytes)];
const name = (text: string) => withLength([...new TextEncoder().encode(text)]);
const free = (bytes: number[]): Code => ({ bytes, fuel: 0 });
/** Mixes the number on top of the stack into global 0, the result. */
const MIX = [0x23, 0, ...constant(31), 0x6c, 0x6a, 0x24, 0];

/** Operand bytes that look like the start of a loop or of a long instruction. */
const operandByte = fc.constantFrom(LOOP, LOOP, END, 0x0e, 0x12, 0x3f, 0x44);

const instruction: fc.Arbitrary<Code> = fc.oneof(
  fc.oneof(fc.integer(), operandByte).map((value) => free([...constant(value), ...MIX])),
  fc.array(operandByte, { minLength: 4, maxLength: 4 })
    .map((bytes) => free([0x43, ...bytes, 0xbc, ...MIX])),
  fc.array(operandByte, { minLength: 8, maxLength: 8 }).map((bytes) =>
    free([0x44, ...bytes, DROP])
  ),
  operandByte.map((offset) => free([...constant(0), 0x28, 2, offset, ...MIX])),
  fc.nat(4).map((count) =>
    free([0x02, EMPTY, ...constant(1), 0x0e, count, ...Array(count + 1).fill(0), END])
  ),
  fc.tuple(fc.nat(255), fc.nat(5_000)).map(([byte, length]) => ({
    bytes: [...constant(0), ...constant(byte), ...constant(length), 0xfc, 11, 0],
    fuel: length >> 8,
  })),
);

/** Generates a sequence with nested loops. Each depth counts down in a local of its own. */
function generateCode(depth: number): fc.Arbitrary<Code> {
  const part = depth === DEPTH_MAX ? instruction : fc.oneof(
    instruction,
    fc.tuple(fc.integer({ min: 1, max: 4 }), generateCode(depth + 1)).map(([count, body]) => ({
      bytes: [
        [...constant(count), 0x21, depth, LOOP, EMPTY, ...body.bytes],
        [0x20, depth, ...constant(1), 0x6b, 0x22, depth, 0x0d, 0, END],
      ].flat(),
      fuel: count * (1 + body.fuel),
    })),
  );
  return fc.array(part, { maxLength: 4 }).map((parts) => ({
    bytes: parts.flatMap(({ bytes }) => bytes),
    fuel: parts.reduce((sum, { fuel }) => sum + fuel, 0),
  }));
}

/** Returns a module that exports a function `run` with this code, and its memory. */
function createModule(code: readonly number[]): Uint8Array<ArrayBuffer> {
  return Uint8Array.from([
    [0, 97, 115, 109, 1, 0, 0, 0],
    section(1, [1, 0x60, 0, 1, 0x7f]),
    section(3, [1, 0]),
    section(5, [1, 0, 1]),
    section(6, [1, 0x7f, 1, CONST, 0, END]),
    section(7, [2, ...name("run"), 0, 0, ...name("memory"), 2, 0]),
    section(10, [1, ...withLength([1, DEPTH_MAX, 0x7f, ...code, 0x23, 0, END])]),
  ].flat());
}

function instantiate(module: Uint8Array<ArrayBuffer>) {
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(module));
  return exports as unknown as { run(): number; fuel: { value: number } };
}

function runMetered(code: readonly number[], fuel: number): { result: number; fuelLeft: number } {
  const metered = instantiate(meterModule(createModule(code), { exports: ["run"] }));
  metered.fuel.value = fuel;
  return { result: metered.run(), fuelLeft: metered.fuel.value };
}

Deno.test("a metered module computes the same, for exactly the fuel that its loops take", async () => {
  await fc.assert(
    fc.property(generateCode(0), ({ bytes, fuel }) => {
      const result = instantiate(createModule(bytes)).run();

      assert.deepEqual(runMetered(bytes, fuel), { result, fuelLeft: 0 });
      if (fuel > 0) assert.throws(() => runMetered(bytes, fuel - 1), WebAssembly.RuntimeError);
    }),
    { numRuns: 300 },
  );
});

Deno.test("endless tail calls run out of fuel", () => {
  assert.throws(() => runMetered([0x12, 0], 1_000), WebAssembly.RuntimeError);
});

Deno.test("meterModule() keeps only the named exports, and refuses what it does not know", () => {
  const metered = instantiate(meterModule(createModule([]), { exports: ["run"] }));
  assert.deepEqual(Object.keys(metered), ["fuel", "run"]);
  assert.throws(() => meterModule(createModule([]), { exports: ["walk"] }), /not export walk/);
  assert.throws(() => meterModule(createModule([0xfd, 0]), { exports: [] }), /Unknown instruction/);
});
