/** Finds the column of a roster file that has people's sections. */
import { sectionKey, SECTIONS_MAX } from "../sections/section_name.ts";
import { isBlank } from "./cell_kinds.ts";
import { columnTitleKey, type RosterColumns } from "./column_titles.ts";
import type { LineNote } from "./file_rows.ts";
import type { RosterEntry } from "./roster.ts";
import { isMostly, type TableSample } from "./table_sample.ts";

/**
 * The most specific title comes first. Canvas has "Section", Brightspace "Sections", Moodle "Groups",
 * and a merged course of Blackboard "Child Course ID". Only whole titles count, since a gradebook
 * may have a "Section 2 quiz".
 */
const TITLE_KEYS = `lab section, lab group, discussion section, tutorial group, übungsgruppe,
  section, sections, section name, section number, class section, course section, sección, seção,
  sezione, turma, child course id, group, groups, group name, gruppe, gruppen, groupe, groupes,
  grupo, grupos, gruppo, gruppi, groep, groepen, grupp, grupa, grupy, группа, группы, 班级, クラス`
  .split(",").map(columnTitleKey);
/** Kinds of meetings. Such a title may also stand above the scores for them. */
const MEETING_KEYS = `lab, laboratory, tutorial, tut, recitation, discussion, seminar, workshop,
  practical, precept, studio, übung, tutorium, praktikum, td, tp, laboratorio, werkgroep`
  .split(",").map(columnTitleKey);
/** Matches the keys of "Lab", "Lab time" and "Registration Section", but not that of "Lab 1". */
const MEETING_TITLE = new RegExp(
  `^(?:${MEETING_KEYS.join("|")})s?(?:group|gruppe|session|slot|time|day|name|number|no)?$|` +
    `^(?:${MEETING_KEYS.join("|")}|registration|enrolled|lecture)?sec(?:tions?)?(?:no|id|code)?$`,
);

export function findSectionColumn(table: TableSample, known: RosterColumns): RosterColumns {
  const section = listTitledColumns(table)
    .find((column) => !Object.values(known).includes(column) && !hasTooManyNames(table, column));
  return section === undefined ? {} : { section };
}

function listTitledColumns(table: TableSample): number[] {
  const keys = table.titles.map(columnTitleKey);
  const meetings = table.columns.filter((column) =>
    MEETING_TITLE.test(keys[column] ?? "") && !resembleScores(table.values(column))
  );
  return [...TITLE_KEYS.map((key) => keys.indexOf(key)), ...meetings]
    .filter((column) => column >= 0 && table.values(column).length > 0);
}

/** Numbered sections start at 1, or look like "02" or "101". */
function resembleScores(values: readonly string[]): boolean {
  if (values.includes("1") && values.every((value) => /^[1-9]\d?$/.test(value))) return false;
  return isMostly(values, (value) => /^(?:[1-9]?\d|100)(?:[.,]\d+)? ?(?:%|\/ ?\d+)?$/.test(value));
}

function hasTooManyNames({ allRows }: TableSample, column: number): boolean {
  const names = allRows.map(({ cells }) => cells[column] ?? "").filter((name) => !isBlank(name));
  return new Set(names.map(sectionKey)).size > SECTIONS_MAX;
}

/** Returns the column that was chosen or meant for sections, if it has too many of them. */
export function findOverfullColumn(table: TableSample, used: RosterColumns): number | undefined {
  const column = used.section ?? listTitledColumns(table).at(0);
  return column !== undefined && hasTooManyNames(table, column) ? column : undefined;
}

/** Gives each section its most frequent spelling, with a note for each other one. */
export function unifySectionSpellings(
  entries: readonly RosterEntry[],
  entryLines: readonly number[],
): { entries: RosterEntry[]; notes: LineNote[] } {
  const linesByName = Map.groupBy(entryLines, (_, index) => entries[index].section ?? "");
  linesByName.delete("");
  const spellings = new Map<string, string>();
  const notes: LineNote[] = [];
  for (const [name, [line]] of [...linesByName].sort(([, a], [, b]) => b.length - a.length)) {
    const usual = spellings.get(sectionKey(name));
    if (usual === undefined) spellings.set(sectionKey(name), name);
    else notes.push({ line, message: `"${name}" is taken for the section "${usual}".` });
  }
  const respell = (entry: RosterEntry): RosterEntry =>
    entry.section ? { ...entry, section: spellings.get(sectionKey(entry.section)) } : entry;
  return { entries: entries.map(respell), notes };
}

/**
 * Points out cells that list several sections: "A and B" in Canvas, "A, B" in Moodle. They are not
 * split, since nothing says which one sets the due times, and "Lecture and Lab 1" is right as it is.
 */
export function listCombinedSections(
  entries: readonly RosterEntry[],
  entryLines: readonly number[],
): LineNote[] {
  const linesByName = Map.groupBy(entryLines, (_, index) => entries[index].section ?? "");
  return [...linesByName]
    .filter(([name]) =>
      name.split(/,? and |, /).some((part) => part !== name && linesByName.has(part))
    )
    .map(([name, [line]]) => ({
      line,
      message: `"${name}" becomes a section of its own, since a person can be in only one. ` +
        "You can move its people after the import.",
    }));
}
