import { SelectField, TextField } from "@/components/Field.tsx";
import type { Database } from "@/server/db/schema.ts";
import { SECTION_LENGTH_MAX } from "./section_name.ts";
import { listSections } from "./sections.ts";

/** A cohort's sections, and the one by which a list is filtered. */
export interface SectionFilter {
  readonly sections: readonly string[];
  /** Undefined for the whole cohort. */
  readonly section: string | undefined;
}

/** Reads the parameter `section`. An unknown name matches nobody, so no list grows by mistake. */
export async function readSectionFilter(
  db: Database,
  cohortId: string,
  params: URLSearchParams,
): Promise<SectionFilter> {
  return {
    sections: await listSections(db, cohortId),
    section: params.get("section") || undefined,
  };
}

/** The field of a filter that chooses a section. Shows nothing in a cohort without sections. */
export function SectionField({ sections, section }: SectionFilter) {
  const names = [...new Set([...sections, ...section === undefined ? [] : [section]])];
  if (names.length === 0) return null;
  return (
    <SelectField label="Section" name="section">
      <option value="">All</option>
      {names.map((name) => (
        <option key={name} value={name} selected={name === section}>{name}</option>
      ))}
    </SelectField>
  );
}

/** A field for a section's name, which suggests the existing ones. */
export function SectionNameField({ sections, ...field }: {
  sections: readonly string[];
  name: string;
  value?: string;
  error?: string;
}) {
  return (
    <>
      <TextField
        {...field}
        label="Section"
        hint="Choose one, type a new name, or leave it empty."
        list="section-names"
        autocomplete="off"
        maxLength={SECTION_LENGTH_MAX}
      />
      <datalist id="section-names">
        {sections.map((name) => <option key={name} value={name} />)}
      </datalist>
    </>
  );
}
