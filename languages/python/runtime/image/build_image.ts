import { Buffer } from "node:buffer";
import { listFolder } from "@/files/hash_files.ts";
import { WORKING_MODULES } from "../../modules.ts";
import { C_NAMES } from "../c_api.ts";
import { Machine } from "../machine.ts";
import { hideAddresses } from "./hide_addresses.ts";
import { packImage } from "./image_format.ts";
import { meterModule } from "./meter_module.ts";
import { createStartupImports } from "./startup_imports.ts";
import { wrapIndirectCalls } from "./wrap_indirect_calls.ts";

/** The modules of `inside/`. Each imports only those before it. */
const INSIDE_MODULES = [
  "simulator",
  "refusals",
  "library",
  "parts",
  "printed_text",
  "built_ins",
  "saving",
  "counters",
  "deep_copies",
  "comparing",
  "redraws",
  "shared_state",
  "shapes",
  "namesakes",
  "sending",
  "interface",
  "outline",
  "slips",
  "refused_uses",
  "advice",
  "forgiven",
  "timer_names",
  "printed_values",
  "host",
];

/** Large blocks come first, since each block leaves a header behind. */
const CLEARED_BLOCK_BYTES = [262_144, 32_768, 4_096, 256];

/**
 * Starts CPython, and returns its code with a fuel meter, and its memory. Of the package `pyodide`,
 * it takes the compiled interpreter and the standard library, but none of the JavaScript that would
 * connect Python to its host. Equal sources give equal bytes.
 *
 * @throws Error if Python cannot start, as after an update of the package.
 */
export function buildImage(root: string): Uint8Array<ArrayBuffer> {
  const readPackage = (name: string) => Deno.readFileSync(`${root}/node_modules/pyodide/${name}`);
  const code = wrapIndirectCalls(readPackage("pyodide.asm.wasm"));
  const library = readPackage("python_stdlib.zip");
  const trampoline = findTrampoline(new TextDecoder().decode(readPackage("pyodide.asm.mjs")));
  let output = "";
  const print = (bytes: Uint8Array) => output += new TextDecoder().decode(bytes);
  const machine = new Machine(
    { code: new WebAssembly.Module(code), memory: [] },
    (machine) => createStartupImports(machine, library, print),
  );
  const { c } = machine;
  const start = c as unknown as Record<string, (argument?: number) => number>;
  start.__wasm_call_ctors();
  hideAddresses(machine);
  start.Py_InitializeEx(0);
  if (start.PyRun_SimpleString(machine.newText(createStartScript(root))) !== 0) {
    throw new Error(`Python cannot start: ${output}`);
  }
  const host = c.PyImport_AddModule(machine.newText("host"));
  const classes = c.PyObject_GetAttrString(host, machine.newText("LIBRARY_CLASSES"));
  for (let index = 0; index < c.PyList_Size(classes); index++) {
    machine.freezeClass(c.PyList_GetItem(classes, index));
  }
  clearFreeMemory(machine);
  const meteredCode = meterModule(code, { exports: C_NAMES, dropsData: true });
  return packImage(meteredCode, trampoline, machine.bytes);
}

/** Overwrites what the start has freed with zeros, which the image leaves out or compresses. */
function clearFreeMemory(machine: Machine): void {
  const { malloc, free } = machine.c;
  const end = machine.bytes.findLastIndex((byte) => byte !== 0);
  const blocks: number[] = [];
  for (const size of CLEARED_BLOCK_BYTES) {
    do {
      blocks.push(malloc(size));
      machine.bytes.fill(0, blocks.at(-1), blocks.at(-1)! + size);
    } while (blocks.at(-1)! < end);
  }
  for (const block of blocks.reverse()) free(block);
}

/** Finds a small module that CPython keeps in its JavaScript, in hexadecimal. */
function findTrampoline(script: string): Uint8Array {
  const hex = script.match(/getWasmTrampolineModule\(\)\{[^"]*"(\w+)"/)?.[1];
  if (hex === undefined) throw new Error("This version of pyodide has no trampoline module");
  return Buffer.from(hex, "hex");
}

function createStartScript(root: string): string {
  const folder = `${root}/languages/python/runtime/inside`;
  const read = (name: string) => Deno.readTextFileSync(`${folder}/${name}.py`);
  const archived = ["stand_ins", "probe"].flatMap((part) =>
    listFolder(`${folder}/${part}`).map(({ name }) => name)
      .filter((file) => file.endsWith(".py")).sort().map((file) => file.slice(0, -".py".length))
      .map((name) => [name, read(`${part}/${name}`)])
  );
  // The archive comes first, so that the other modules reuse the memory that compiling it leaves.
  return `
import sys, types
def load(name, source):
    module = sys.modules[name] = types.ModuleType(name)
    exec(compile(source, f"<{name}>", "exec"), vars(module))
    return module
load("archive", ${JSON.stringify(read("archive"))}).fill(dict(${JSON.stringify(archived)}))
for name, source in ${JSON.stringify(INSIDE_MODULES.map((name) => [name, read(name)]))}:
    module = load(name, source)
module.finish_image(${JSON.stringify(WORKING_MODULES)})
`;
}
