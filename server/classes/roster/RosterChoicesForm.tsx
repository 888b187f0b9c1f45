import { Button } from "@/components/Button.tsx";
import { SelectField } from "@/components/Field.tsx";
import type { RosterColumns, RosterField } from "./column_titles.ts";
import { ROSTER_ENCODINGS } from "./decode_text.ts";
import type { RosterFileRow } from "./file_rows.ts";
import { TITLE_SEARCH_ROWS_MAX } from "./find_title_row.ts";
import type { RosterChoices, RosterFile } from "./read_roster.ts";

const FIELD_LABELS: Readonly<Record<RosterField, string>> = {
  name: "Full name",
  firstName: "First name",
  middleName: "Middle name",
  lastName: "Last name",
  secondLastName: "Second last name",
  email: "E-mail address",
  studentNumber: "Student number",
  section: "Section",
  role: "Role",
  status: "Status",
};
const FIELDS = Object.keys(FIELD_LABELS) as RosterField[];

/** Reads the instructor's choices. They are empty before the first preview. */
export function readRosterChoices(readField: (name: string) => string): RosterChoices {
  const encoding = Object.keys(ROSTER_ENCODINGS).find((key) => key === readField("encoding"));
  if (readField("titleLine") === "") return { encoding };
  const sheet = readField("sheet") === "" ? undefined : Number(readField("sheet"));
  // The titles and columns in the form belong to the sheet or encoding that the preview showed.
  if (readField("sheet") !== readField("shownSheet")) return { sheet };
  if (readField("encoding") !== readField("shownEncoding")) return { encoding };
  const columns = FIELDS.filter((name) => /^\d{1,5}$/.test(readField(name)))
    .map((name) => [name, Number(readField(name))]);
  return {
    sheet,
    encoding,
    titleLine: Number(readField("titleLine")),
    columns: Object.fromEntries(columns) as RosterColumns,
  };
}

/** Shows how the site has interpreted a roster file, and lets the instructor correct it. */
export function RosterChoicesForm({ roster }: { roster: RosterFile }) {
  const { columns, sample, titleLine, entries, warnings } = roster;
  const titles = sample.find(({ line }) => line === titleLine);
  const example = findFullestRow(sample.filter(({ line }) => line > titleLine));
  const columnCount = Math.max(0, ...sample.map(({ cells }) => cells.length));
  const hasNameColumn = [columns.name, columns.firstName, columns.lastName].some((each) =>
    each !== undefined
  );
  const recognizedFields = FIELDS.filter((field) => columns[field] !== undefined)
    .map((field) =>
      `the ${FIELD_LABELS[field].toLowerCase()} from ${formatColumnName(columns[field]!, titles)}`
    );
  return (
    <section class="mt-6 rounded-xl border border-line bg-panel px-5 py-4">
      <h3 class="font-semibold">How the file was read</h3>
      <p class="mt-2 max-w-[70ch] text-[0.9375rem]">
        {recognizedFields.length === 0
          ? "No column was recognized: choose the columns below. "
          : `Truthlab takes ${joinWithAnd(recognizedFields)}. `}
        {recognizedFields.length > 0 && !hasNameColumn &&
          "No column of names was recognized: choose it below. "}
        {titleLine === 0 && "The file has no row of titles, so check the columns. "}
      </p>
      {warnings.map((warning) => (
        <p key={warning} class="mt-2 max-w-[70ch] break-words text-[0.9375rem] font-medium">
          {warning}
        </p>
      ))}
      <details open={recognizedFields.length === 0 || entries.length === 0} class="mt-3">
        <summary class="text-[0.9375rem] font-medium text-accent">Change it</summary>
        <div class="mt-4 grid gap-4 sm:grid-cols-2 lg:grid-cols-3">
          {FIELDS.map((field) => (
            <SelectField key={field} label={FIELD_LABELS[field]} name={field}>
              <option value="">None</option>
              {Array.from(
                { length: columnCount },
                (_, column) => (
                  <option key={column} value={column} selected={columns[field] === column}>
                    {describeColumn(column, titles, example)}
                  </option>
                ),
              )}
            </SelectField>
          ))}
          <SelectField label="Titles" name="titleLine">
            <option value="0">None</option>
            {sample.slice(0, TITLE_SEARCH_ROWS_MAX).map(({ line, cells }) => (
              <option key={line} value={line} selected={line === titleLine}>
                {`Line ${line}: ${shorten(cells.filter(Boolean).join(", "))}`}
              </option>
            ))}
          </SelectField>
          <SourceField roster={roster} />
        </div>
        <div class="mt-4">
          <Button kind="secondary">Read it again</Button>
        </div>
      </details>
    </section>
  );
}

/** Lets the instructor choose the encoding of a text file, or the sheet of a workbook. */
function SourceField({ roster: { encoding, sheet, sheetNames } }: { roster: RosterFile }) {
  if (encoding !== undefined) {
    return (
      <>
        <input type="hidden" name="shownEncoding" value={encoding} />
        <SelectField label="Encoding" name="encoding">
          {Object.entries(ROSTER_ENCODINGS).map(([key, label]) => (
            <option key={key} value={key} selected={key === encoding}>{label}</option>
          ))}
        </SelectField>
      </>
    );
  }
  if (sheetNames.length === 0) return null;
  return (
    <>
      <input type="hidden" name="shownSheet" value={sheet} />
      <SelectField label="Sheet" name="sheet">
        {sheetNames.map((name, index) => (
          <option key={index} value={index} selected={index === sheet}>{shorten(name)}</option>
        ))}
      </SelectField>
    </>
  );
}

/**
 * Returns the row with the most filled cells, as an example. In Canvas files, the first row below
 * the titles is nearly empty.
 */
function findFullestRow(rows: readonly RosterFileRow[]): RosterFileRow | undefined {
  const countFilled = ({ cells }: RosterFileRow) => cells.filter(Boolean).length;
  const maxFilled = Math.max(...rows.map(countFilled));
  return rows.find((row) => countFilled(row) === maxFilled);
}

function formatColumnName(column: number, titles: RosterFileRow | undefined): string {
  return titles?.cells[column] ? `"${titles.cells[column]}"` : `column ${column + 1}`;
}

function describeColumn(
  column: number,
  titles: RosterFileRow | undefined,
  example: RosterFileRow | undefined,
): string {
  const title = titles?.cells[column] || `Column ${column + 1}`;
  const cell = example?.cells[column];
  return shorten(cell ? `${title}: ${cell}` : title);
}

const EXAMPLE_LENGTH_MAX = 60;

function shorten(text: string): string {
  return text.length > EXAMPLE_LENGTH_MAX ? `${text.slice(0, EXAMPLE_LENGTH_MAX)}…` : text;
}

function joinWithAnd(parts: readonly string[]): string {
  return new Intl.ListFormat("en").format(parts);
}
