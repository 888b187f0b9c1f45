/**
 * Keeps staff from overwriting each other's changes. A form carries the stored values that its page
 * showed (`SeenField`), and `saveForm` compares them with the stored and the typed ones.
 */
import { HttpError } from "fresh";
import { type AuditSearch, findNewestAudit, type StoredAuditEntry } from "@/server/audit/audit.ts";
import { inTransaction } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { type FieldReader, type FormValues, readKeptNames, readSeenValues } from "./posted_form.ts";

/** A stored value that a form would replace. Values are equal if their texts are. */
export interface ReplacedValue {
  /** Its name in the form's `SeenField`. */
  readonly name: string;
  readonly label: string;
  readonly stored: string;
  /** The value after saving. */
  readonly typed: string;
  /** Puts a value into words. Default: the value itself. */
  readonly describe?: (value: string) => string;
  /** The entries of the audit log that record its changes, to name their author. */
  readonly log?: AuditSearch;
}

/** A change of stored values. */
interface Change<Result> {
  /**
   * True if the values are independent, so that the form can save some and keep others. It then
   * replaces only those that the sender has edited.
   */
  readonly savesEditsOnly?: boolean;
  list(transaction: Database): Promise<readonly ReplacedValue[]>;
  /** Stores the change. `values` has each listed value as it is to be after saving. */
  save(transaction: Database, values: FormValues): Promise<Result>;
}

/** A posted form. */
interface PostedForm {
  readonly readField: FieldReader;
  /** URL of the page with the form. */
  readonly pageUrl: string;
}

/** The values that the sender of a change knew about. */
interface Knowledge {
  /** Values that their page showed. */
  readonly seen: FormValues;
  /** Names of the values that they chose not to replace. Default: none. */
  readonly keptNames?: ReadonlySet<string>;
}

type Outcome<Result> =
  | { readonly stale?: undefined; readonly result: Result | undefined }
  | {
    readonly stale: readonly ReplacedValue[];
    readonly listed: readonly ReplacedValue[];
    readonly changedCount: number;
  };

/** A value that has changed since the sender's page was loaded. */
export interface Conflict extends ReplacedValue {
  readonly lastChange?: Pick<StoredAuditEntry, "actorId" | "actorName" | "createdAt">;
}

/** Thrown when a form would replace values that its sender has not seen. */
export class FormConflictError extends HttpError {
  constructor(
    readonly conflicts: readonly Conflict[],
    readonly form: PostedForm & {
      readonly seen: FormValues;
      /** True if the form has edits that could be saved without the conflicting ones. */
      readonly hasOtherEdits: boolean;
    },
  ) {
    super(409, "Somebody changed this while your page was open.");
  }
}

/** Maximum number of conflicts that the page lists, with their authors. */
export const CONFLICTS_SHOWN_MAX = 30;

/**
 * Saves a form unless it would replace a value that has changed since its page was loaded. Checks
 * and saves in one transaction.
 *
 * @returns the result of `save`; undefined if the same change was made in the meantime, as after a
 *   double click.
 * @throws FormConflictError, which the site shows as a `ConflictPage`.
 * @throws HttpError 400 if the form has no `SeenField`.
 */
export async function saveForm<Result>(
  db: Database,
  { readField, pageUrl, ...change }: PostedForm & Change<Result>,
): Promise<Result | undefined> {
  const [seen, keptNames] = [readSeenValues(readField), readKeptNames(readField)];
  const outcome = await saveUnlessStale(db, { ...change, seen, keptNames });
  if (outcome.stale === undefined) return outcome.result;
  const { stale, listed, changedCount } = outcome;
  // Values that the sender has chosen to keep count as unedited when the form is sent again.
  const kept = listed.filter(({ name }) => keptNames.has(name)).map((
    { name, typed },
  ) => [name, typed]);
  throw new FormConflictError(await addLastChanges(db, stale), {
    readField,
    pageUrl,
    seen: { ...seen, ...Object.fromEntries(kept) },
    hasOtherEdits: change.savesEditsOnly === true && changedCount > stale.length,
  });
}

/** Like `saveForm`, for a page that shows a conflict itself. Returns the stale values, if any. */
export function saveUnlessStale<Result>(
  db: Database,
  { seen, keptNames, savesEditsOnly, list, save }: Knowledge & Change<Result>,
): Promise<Outcome<Result>> {
  const isStale = ({ name, stored }: ReplacedValue): boolean => (seen[name] ?? "") !== stored;
  const isEdited = ({ name, typed }: ReplacedValue): boolean =>
    !savesEditsOnly ||
    (!keptNames?.has(name) && (seen[name] ?? "") !== typed);
  return inTransaction(db, async (transaction) => {
    const listed = await list(transaction);
    const edited = listed.filter(isEdited);
    const changed = edited.filter(({ stored, typed }) => stored !== typed);
    const stale = changed.filter(isStale);
    if (stale.length > 0) return { stale, listed, changedCount: changed.length };
    if (changed.length === 0 && edited.some(isStale)) return { result: undefined };
    const values = listed.map((each) => [each.name, isEdited(each) ? each.typed : each.stored]);
    return { result: await save(transaction, Object.fromEntries(values)) };
  });
}

/** Returns the stored values by name, as a `SeenField` takes them. */
export function toStoredValues(values: readonly ReplacedValue[]): FormValues {
  return Object.fromEntries(values.map(({ name, stored }) => [name, stored]));
}

function addLastChanges(db: Database, values: readonly ReplacedValue[]): Promise<Conflict[]> {
  return Promise.all(values.map(async (value, index) => ({
    ...value,
    lastChange: index < CONFLICTS_SHOWN_MAX && value.log !== undefined
      ? await findNewestAudit(db, value.log)
      : undefined,
  })));
}
