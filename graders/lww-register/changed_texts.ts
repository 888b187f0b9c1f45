// hidden: truthlab-hidden-7f3a
/**
 * Tells two mistakes apart that look alike in a run: a register changes a text, or it lets an old
 * write win. Each value that `newestWins` rejects is reported by exactly one of these monitors.
 */
import {
  callGuest,
  copyData,
  type Guest,
  GuestExceptionError,
  type MonitorFactory,
  Random,
} from "@/engine/mod.ts";
import { specMonitor, type Update } from "@/engine/replicated/mod.ts";
import {
  findNewestWrites,
  newestWins,
  register,
  type Write,
} from "@/exercises/lww-register/replica.ts";

/** Texts such as "a" and "v1", which are never blamed for a wrong value. */
const PLAIN_TEXT = /^[a-z]\d*$/;

/** Reports a wrong value if the register changes the text of a write that could have won. */
export const textsKept: MonitorFactory = (runContext) =>
  specMonitor<Write>((shown, known) => {
    const violation = newestWins(shown, known);
    const text = violation && findChangedText(runContext.guest, known);
    if (violation === undefined || text === undefined) return;
    const evidence = `New replicas keep the text "v1" unchanged, but not ${register.show(text)}.`;
    return { ...violation, message: `${violation.message} ${evidence}` };
  })(runContext);

/** Reports all other wrong values. */
export const newestWinsAmongKeptTexts: MonitorFactory = (runContext) =>
  specMonitor<Write>((shown, known) => {
    const violation = newestWins(shown, known);
    if (violation && findChangedText(runContext.guest, known) === undefined) return violation;
  })(runContext);

function findChangedText(guest: Guest, known: readonly Update<Write>[]): string | undefined {
  const changed = findNewestWrites(known)
    .flatMap(({ body }) => body.set ?? [])
    .find((text) => !PLAIN_TEXT.test(text) && !keepsText(guest, text));
  // A register that loses every text has another mistake.
  return changed !== undefined && keepsText(guest, "v1") ? changed : undefined;
}

/** Returns whether two new replicas show a text after one has written it and the other has merged. */
function keepsText(guest: Guest, text: string): boolean {
  const program = guest.instantiate();
  const random = new Random(0, "texts");
  const create = (id: string) => register.create(program, id, () => random.unit());
  try {
    return callGuest(guest, () => {
      const [writer, reader] = [create("n1"), create("n2")];
      register.perform(writer, { set: text, now: 100 });
      reader.merge(copyData(writer.state()));
      return register.read(writer) === text && register.read(reader) === text;
    });
  } catch (error) {
    if (!(error instanceof GuestExceptionError)) throw error;
    return false;
  } finally {
    guest.discard?.(program);
  }
}
