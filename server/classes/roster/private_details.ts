/**
 * Anybody with the join code can claim a roster entry by typing its address. So a member never sees
 * its student number, or a reason that staff wrote before the entry was theirs.
 */

/** Returns the reason for an extension, excuse or manual grade; empty if its holder may not see it. */
export function toShownReason(row: { reason: string; hides_reason?: number }): string {
  return row.hides_reason ? "" : row.reason;
}

type ExportedRows = readonly Record<string, unknown>[];

/** Blanks the private details in the tables that a learner exports. */
export function hidePrivateDetails(
  tables: Readonly<Record<string, ExportedRows>>,
): Record<string, ExportedRows> {
  const hideReasons = (rows: ExportedRows): ExportedRows =>
    rows.map((row) => ({ ...row, reason: toShownReason(row as { reason: string }) }));
  return {
    ...tables,
    roster: tables.roster.map((row) => ({ ...row, student_number: null })),
    extensions: hideReasons(tables.extensions),
    overrides: hideReasons(tables.overrides),
  };
}
