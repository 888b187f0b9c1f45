import { ALLOWED_SYSTEM_CALLS, type SystemCall } from "./allowed_system_calls.ts";

/** An instruction of classic BPF. A comparison skips some of the instructions after it. */
interface Instruction {
  readonly opcode: number;
  readonly operand: number;
  readonly skipIfEqual?: number;
  readonly skipOtherwise?: number;
}

// These constants are from the kernel's `bpf_common.h`, `seccomp.h` and `audit.h`.
const LOAD = 0x20;
const AND = 0x54;
const COMPARE = 0x15;
const RETURN = 0x06;
const OFFSETS = { number: 0, architecture: 4, firstArgument: 16 };
const ARCHITECTURES = { x86_64: 0xc000_003e, aarch64: 0xc000_00b7 };
const ALLOW: Instruction = { opcode: RETURN, operand: 0x7fff_0000 };
/** Fails with ENOSYS. Libraries then do without the call, as they would on an older kernel. */
const REFUSE: Instruction = { opcode: RETURN, operand: 0x0005_0026 };

/** Compiles `ALLOWED_SYSTEM_CALLS` to a seccomp filter, in the format of `bwrap --seccomp`. */
export function compileFilter(architecture: typeof Deno.build.arch): number[] {
  const program: Instruction[] = [
    // A 64-bit process can also make 32-bit calls, whose numbers mean something else.
    { opcode: LOAD, operand: OFFSETS.architecture },
    { opcode: COMPARE, operand: ARCHITECTURES[architecture], skipIfEqual: 1 },
    REFUSE,
    { opcode: LOAD, operand: OFFSETS.number },
  ];
  for (const call of Object.values(ALLOWED_SYSTEM_CALLS)) {
    const number = call[architecture];
    if (number === undefined) continue;
    const decision = compileDecision(call);
    program.push({ opcode: COMPARE, operand: number, skipOtherwise: decision.length }, ...decision);
  }
  return [...program, REFUSE].flatMap(encodeInstruction);
}

function compileDecision({ only }: SystemCall): Instruction[] {
  if (only === undefined) return [ALLOW];
  return [
    { opcode: LOAD, operand: OFFSETS.firstArgument },
    ...only.mask === undefined ? [] : [{ opcode: AND, operand: only.mask }],
    ...only.values.flatMap((operand) => [{ opcode: COMPARE, operand, skipOtherwise: 1 }, ALLOW]),
    REFUSE,
  ];
}

/** Returns the bytes of a `struct sock_filter`. Both architectures are little-endian. */
function encodeInstruction(instruction: Instruction): number[] {
  const { opcode, operand, skipIfEqual = 0, skipOtherwise = 0 } = instruction;
  const operandBytes = new Uint8Array(Uint32Array.of(operand).buffer);
  return [opcode, 0, skipIfEqual, skipOtherwise, ...operandBytes];
}
