import type { Database, ExtensionTable } from "@/server/db/schema.ts";
import type { ListedPerson } from "../grades/matching_people.ts";

/** An extension with the person for whom it counts. */
export interface ListedExtension {
  readonly person: ListedPerson;
  readonly extension: ExtensionTable;
  /** Number of rows that its action gave, in the whole cohort. Only set in the first one shown. */
  readonly actionSize?: number;
}

/** One page of a cohort's extensions, newest first. */
export interface ExtensionPage {
  readonly rows: readonly ListedExtension[];
  readonly pageNumber: number;
  readonly pageCount: number;
}

const EXTENSIONS_PER_PAGE = 100;

/** Lists a page of the extensions that count for these people. */
export async function listExtensionPage(
  db: Database,
  cohortId: string,
  people: readonly ListedPerson[],
  requestedPage: number,
): Promise<ExtensionPage> {
  const peopleById = new Map<string | null, ListedPerson>(people.map((each) => [each.id, each]));
  const keys = await db.selectFrom("extensions").where("cohort_id", "=", cohortId)
    .orderBy("created_at", "desc").orderBy("id")
    .select(["id", "learner_id", "entry_id", "created_at"]).execute();
  const actions = Map.groupBy(keys, ({ created_at }) => created_at);
  const listed = keys.flatMap(({ id, learner_id, entry_id }) =>
    [learner_id, entry_id].flatMap((personId) => peopleById.get(personId) ?? [])
      .map((person) => ({ id, person }))
  );
  const pageCount = Math.max(1, Math.ceil(listed.length / EXTENSIONS_PER_PAGE));
  const pageNumber = Math.min(pageCount, Math.max(1, Math.floor(requestedPage) || 1));
  const shown = listed.slice(
    (pageNumber - 1) * EXTENSIONS_PER_PAGE,
    pageNumber * EXTENSIONS_PER_PAGE,
  );
  const extensions = shown.length === 0 ? [] : await db.selectFrom("extensions")
    .where("id", "in", shown.map(({ id }) => id)).selectAll().execute();
  const rows = shown.flatMap(({ id, person }) =>
    extensions.filter((each) => each.id === id).map((extension) => ({ person, extension }))
  ).map((row, index, all) => {
    const { created_at } = row.extension;
    const isFirst = all[index - 1]?.extension.created_at !== created_at;
    return isFirst ? { ...row, actionSize: actions.get(created_at)!.length } : row;
  });
  return { rows, pageNumber, pageCount };
}
