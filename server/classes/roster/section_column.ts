/** Finds the column of a roster file that has people's sections. */
import { SECTIONS_MAX } from "../sections/section_name.ts";
import { isBlank } from "./cell_kinds.ts";
import { columnTitleKey, type RosterColumns } from "./column_titles.ts";
import type { LineNote } from "./file_rows.ts";
import type { RosterEntry } from "./roster.ts";
import type { TableSample } from "./table_sample.ts";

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

export function findSectionColumn(table: TableSample, known: RosterColumns): RosterColumns {
  const section = listTitledColumns(table)
    .find((column) => !Object.values(known).includes(column) && !hasTooManyNames(table, column));
  return section === undefined ? {} : { section };
}

function listTitledColumns(table: TableSample): number[] {
  const keys = table.titles.map(columnTitleKey);
  return TITLE_KEYS.map((key) => keys.indexOf(key))
    .filter((column) => column >= 0 && table.values(column).length > 0);
}

function hasTooManyNames({ allRows }: TableSample, column: number): boolean {
  const names = allRows.map(({ cells }) => cells[column] ?? "").filter((name) => !isBlank(name));
  return new Set(names).size > SECTIONS_MAX;
}

/** Returns the column that was chosen or meant for sections, if it has too many of them. */
export function findOverfullColumn(table: TableSample, used: RosterColumns): number | undefined {
  const column = used.section ?? listTitledColumns(table).at(0);
  return column !== undefined && hasTooManyNames(table, column) ? column : undefined;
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
