import { findAddresses, isBlank, resemblesName } from "./cell_kinds.ts";
import { isGroupingTitle, isNameTitle, type RosterColumns } from "./column_titles.ts";
import { isMostly, type TableSample } from "./table_sample.ts";
import { splitName } from "./match_people.ts";

/** Finds the columns with names by their content, where titles do not tell. */
export function findNameColumns(table: TableSample, known: RosterColumns): RosterColumns {
  const { name, firstName, lastName } = known;
  if (name !== undefined || (firstName !== undefined && lastName !== undefined)) return {};
  const candidates = listNameLikeColumns(table, known);
  const knownHalf = firstName ?? lastName;
  if (knownHalf !== undefined) {
    const neighbor = candidates.find((column) =>
      [knownHalf, known.middleName].some((each) =>
        each !== undefined && Math.abs(column - each) === 1
      )
    );
    if (neighbor === undefined || hasFullNames(table, knownHalf)) return {};
    return { firstName: firstName ?? neighbor, lastName: lastName ?? neighbor };
  }
  const confirmed = candidates.filter((column) => occursInAddresses(table, column));
  const varied = candidates.filter((column) => isVaried(table.values(column)));
  const main = confirmed[0] ?? varied[0] ?? candidates[0];
  if (main === undefined) {
    const withAddresses = table.columns.find((column) =>
      isMostly(table.values(column), (cell) => /\p{L}.* [<(].*@/u.test(cell))
    );
    return withAddresses === undefined ? {} : { name: withAddresses };
  }
  if (confirmed.length < 2 && hasFullNames(table, main)) return { name: main };
  const other = confirmed[1] ?? [main + 1, main - 1].find((column) => varied.includes(column)) ??
    [main + 1, main - 1].find((column) => candidates.includes(column)) ??
    varied.find((column) => column !== main);
  if (other === undefined) return { name: main };
  return orderNameParts(table, Math.min(main, other), Math.max(main, other), candidates);
}

const LAST_NAME_PREFIX = /^(?:van|von|de|da|di|del|dos|ter) /;

/** Takes the left column for the first name, unless addresses or words such as "van" disagree. */
function orderNameParts(
  table: TableSample,
  left: number,
  right: number,
  candidates: readonly number[],
): RosterColumns {
  const countSigns = (first: number, last: number) =>
    table.rows.filter(({ cells }) => {
      const firstPlace = findPlaceInAddress(cells, first);
      return firstPlace >= 0 && firstPlace < findPlaceInAddress(cells, last) ||
        LAST_NAME_PREFIX.test(cells[last] ?? "");
    }).length;
  const isReversed = countSigns(right, left) > countSigns(left, right);
  const [firstName, lastName] = isReversed ? [right, left] : [left, right];
  const hasMiddle = right === left + 2 && candidates.includes(left + 1);
  return { firstName, lastName, ...hasMiddle && { middleName: left + 1 } };
}

/** Lists the columns that no field uses, although they may contain a part of a name. */
export function findUnusedNameColumns(table: TableSample, used: RosterColumns): number[] {
  const nameColumns = [used.name, used.firstName, used.middleName, used.lastName]
    .filter((column) => column !== undefined);
  const areNamesKnown = nameColumns.every((column) => isNameTitle(table.titles[column] ?? "")) &&
    (used.name === undefined ? nameColumns.length > 1 : hasFullNames(table, used.name));
  const nameLike = listNameLikeColumns(table, used);
  const addsWords = (column: number) =>
    table.rows.some(({ cells }) => {
      const words = nameColumns.flatMap((each) => splitName(cells[each] ?? ""));
      return !isBlank(cells[column] ?? "") &&
        splitName(cells[column]).some((word) => !words.includes(word));
    });
  return table.columns.filter((column) => !Object.values(used).includes(column)).filter((column) =>
    isNameTitle(table.titles[column] ?? "") ||
    nameLike.includes(column) && (!areNamesKnown && isVaried(table.values(column)) ||
      occursInAddresses(table, column))
  ).filter(addsWords);
}

/**
 * Returns why a column that is used for whole names may have something else, or undefined if its
 * title or the addresses confirm it.
 */
export function findNameDoubt(table: TableSample, column: number): string | undefined {
  const [title, values] = [table.titles[column] ?? "", table.values(column)];
  if (occursInAddresses(table, column)) return undefined;
  const repeats = values.length - new Set(values).size;
  if (repeats * 4 >= values.length && repeats > 0 && (values.length > 4 || !isNameTitle(title))) {
    return "many of its values repeat";
  }
  return title === "" || isNameTitle(title) ? undefined : "its title does not say so";
}

/** Lists the unused columns with words. Leaves out groups, logins, letter grades and constants. */
function listNameLikeColumns(table: TableSample, used: RosterColumns): number[] {
  const columns = table.columns.filter((column) => {
    const values = table.values(column);
    return !Object.values(used).includes(column) && isMostly(values, resemblesName) &&
      (!isGroupingTitle(table.titles[column] ?? "") || occursInAddresses(table, column)) &&
      !isMostly(values, (cell) => /^[A-Z][+-]?$/i.test(cell));
  });
  const varying = columns.filter((column) => {
    const values = table.values(column);
    return values.length < 3 || new Set(values).size > 1;
  });
  const capitalized = varying.filter((column) =>
    !isMostly(table.values(column), (cell) => /^[a-z.-]+$/.test(cell))
  );
  return [capitalized, varying, columns].find(({ length }) => length > 0) ?? [];
}

function isVaried(values: readonly string[]): boolean {
  return new Set(values).size * 2 > values.length;
}

/** Returns true if nearly all cells have several words, or are whole Chinese or Korean names. */
function hasFullNames(table: TableSample, column: number): boolean {
  const values = table.values(column);
  const fullNames = values.filter((cell) => /\s|,|^[\p{sc=Han}\p{sc=Hangul}]{3,}$/u.test(cell));
  return fullNames.length * 4 >= values.length * 3;
}

/** Returns true if most people's addresses contain a word from a column. */
function occursInAddresses(table: TableSample, column: number): boolean {
  const rows = table.rows.filter(({ cells }) => cells.some((cell) => cell.includes("@")));
  return isMostly(rows, ({ cells }) => findPlaceInAddress(cells, column) >= 0);
}

/** Returns the index at which a row's address contains a word from a column, or -1. */
function findPlaceInAddress(cells: readonly string[], column: number): number {
  const address = cells.flatMap(findAddresses)[0]?.split("@")[0].toLowerCase() ?? "";
  return splitName(cells[column] ?? "").filter(({ length }) => length >= 3)
    .map((word) => address.indexOf(word)).find((place) => place >= 0) ?? -1;
}
