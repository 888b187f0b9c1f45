/** Finds the field that each value on a disk stands for, so that the board can draw it below that. */
import type { DataTypes } from "@/engine/types.ts";
import { selectTypes } from "@/engine/world/data_types.ts";
import { isContainer, isSameData, PARTS_MAX } from "@/engine/world/to_json.ts";
import { isRecord } from "@/lib/is_record.ts";
import type { NodeView } from "../state/cluster_state.ts";
import type { ProgramHistory } from "../state/program_history.ts";
import { listAllKeys, type Path, readPart, startsWith } from "../state/parts.ts";

/** A field, and its copy on the disk. The path of the copy starts with its key. */
export interface Copy {
  readonly field: Path;
  readonly saved: Path;
}

/** Name of the made-up field with the saved values that belong to no other. */
export const DISK_ONLY = "only on disk";

/** Maximum length of a path at which copies are sought. */
const DEPTH_MAX = 2;
/** Maximum number of writes that are compared with the fields. */
const WRITES_MAX = 200;

/** A node's fields and its disk, after a step that has written some keys. */
interface Write {
  readonly fields: unknown;
  readonly written: unknown;
}

/** Returns a place for everything that some nodes with the same fields ever save. */
export function listCopies(histories: readonly ProgramHistory[]): Copy[] {
  const writes = histories.flatMap(listWrites);
  const compared = writes.slice(-WRITES_MAX);
  const fieldPaths = listPaths(compared.map(({ fields }) => fields), []);
  const copies: Copy[] = [];
  const place = (saved: Path): void => {
    const free = fieldPaths.filter((path) => !copies.some(({ field }) => overlap(field, path)));
    const field = findField(saved, free, compared);
    if (field !== undefined) return void copies.push({ field, saved });
    const inner = listRecordKeys(writes.map(({ written }) => written), saved);
    const hasCopy = (key: string) => findField([...saved, key], free, compared) !== undefined;
    if (inner.some(hasCopy)) return inner.forEach((key) => place([...saved, key]));
    copies.push({ field: [DISK_ONLY, saved.join(".")], saved });
  };
  const keys = listAllKeys(writes.map(({ written }) => written)).slice(0, PARTS_MAX);
  // Numbered keys are the pages of a journal. None of them has the latest value of a field for long.
  for (const series of Map.groupBy(keys, (key) => key.replace(/\d+/g, "")).values()) {
    if (series.length === 1) place(series);
    else copies.push(...series.map((key) => ({ field: [DISK_ONLY, key], saved: [key] })));
  }
  return copies;
}

function listWrites(history: ProgramHistory): Write[] {
  return history.flatMap(({ fields, disk }, step) => {
    const before = history[step - 1]?.disk;
    if (disk === before || history[step] === history[step - 1]) return [];
    const written = [...disk].filter(([key, stored]) => stored !== before?.get(key));
    if (written.length === 0) return [];
    return { fields, written: Object.fromEntries(written.map(([key, { value }]) => [key, value])) };
  });
}

function listPaths(values: readonly unknown[], path: Path): Path[] {
  return listRecordKeys(values, path)
    .flatMap((key) => [[...path, key], ...listPaths(values, [...path, key])]);
}

function listRecordKeys(values: readonly unknown[], path: Path): string[] {
  if (path.length >= DEPTH_MAX) return [];
  return listAllKeys(values.map((value) => readPart(value, path)).filter(isRecord))
    .slice(0, PARTS_MAX);
}

function overlap(one: Path, other: Path): boolean {
  return startsWith(one, other) || startsWith(other, one);
}

/**
 * Returns the field with the same name and shape as a saved value, even if a mistake makes them differ.
 * Otherwise, it returns the only field that equals the value whenever that is written.
 */
function findField(saved: Path, paths: readonly Path[], all: readonly Write[]): Path | undefined {
  const writes = all.filter(({ written }) => readPart(written, saved) !== undefined);
  const listPairs = (path: Path) =>
    writes.map(({ fields, written }) => [readPart(fields, path), readPart(written, saved)]);
  const named = paths.find((path) =>
    simplifyName(path) === simplifyName(saved) &&
    listPairs(path).some(([held, copy]) => describeShape(held) === describeShape(copy))
  );
  if (named !== undefined) return named;
  const equal = paths.filter((path) =>
    listPairs(path).every(([one, other]) => isSameData(one, other))
  );
  const isTelling = writes.some(({ written }) => !isBlank(readPart(written, saved)));
  return equal.length === 1 && isTelling ? equal[0] : undefined;
}

/** A private field `#votedFor` is saved as `votedFor` or `voted_for`. */
function simplifyName(path: Path): string {
  return path.at(-1)!.replace(/[#_]/g, "").toLowerCase();
}

function describeShape(value: unknown): string {
  if (isRecord(value)) return Object.keys(value).sort().join();
  return Array.isArray(value) ? "[]" : value === undefined ? "(absent)" : "(plain)";
}

/** Returns whether a field could have this value just because it starts with it. */
function isBlank(value: unknown): boolean {
  return isContainer(value) ? Object.keys(value).length === 0 : !value;
}

/** Returns a history whose fields have the values that the node has saved for them. */
export function mirrorDisk(history: ProgramHistory, copies: readonly Copy[]): ProgramHistory {
  const mirrors: NodeView[] = [];
  for (const [step, state] of history.entries()) {
    const isSame = state === history[step - 1] || state.disk === history[step - 1]?.disk;
    mirrors.push(isSame ? mirrors[step - 1] : mirror(state, copies));
  }
  return mirrors;
}

function mirror(state: NodeView, copies: readonly Copy[]): NodeView {
  let fields = {};
  let fieldTypes: DataTypes | undefined;
  for (const { field, saved: [key, ...inner] } of copies) {
    const stored = state.disk.get(key);
    const value = readPart(stored?.value, inner);
    if (value === undefined) continue;
    fields = addPart(fields, field, value);
    const types = selectTypes(stored!.types, ...inner);
    if (types !== undefined) fieldTypes = addTypes(fieldTypes, field, types);
  }
  const nothing = new Map<never, never>();
  return { ...state, fields, fieldTypes, isRunning: true, timers: nothing, applied: nothing };
}

function addPart(record: object, [key, ...rest]: Path, value: unknown): object {
  const part = rest.length === 0 ? value : addPart(Object(readPart(record, [key])), rest, value);
  return { ...record, [key]: part };
}

function addTypes(outer: DataTypes | undefined, [key, ...rest]: Path, types: DataTypes): DataTypes {
  const part = rest.length === 0 ? types : addTypes(selectTypes(outer, key), rest, types);
  return { parts: { ...outer?.parts, [key]: part } };
}
