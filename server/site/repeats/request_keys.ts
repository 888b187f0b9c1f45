/**
 * Stores the keys of requests. No write waits for the disk. That is safe, since a claim reaches the
 * disk at the latest with the change that its request commits.
 */
import type { ExpressionBuilder } from "kysely";
import { commitWithoutSync } from "@/server/db/commit_without_sync.ts";
import type { Database, RequestKeyTable, Schema } from "@/server/db/schema.ts";
import type { Learner } from "@/server/learners/request_context.ts";
import type { KeyedRequest } from "./keyed_request.ts";

export type RowId = Pick<KeyedRequest, "keyHash" | "credentialHash">;

/** Time after which a request counts as dead, unless its process renews the claim. */
export const CLAIM_MS = 30_000;
/** Approximate size of a row without its answer, including the indexes. */
export const ROW_BYTES = 300;

/** Finds an earlier request that had this key, and came from the same sender. */
export async function findFirstRequest(
  db: Database,
  request: KeyedRequest,
  { learner, receipt }: { readonly learner?: Learner; readonly receipt?: RowId },
): Promise<RequestKeyTable | undefined> {
  const rows = await db.selectFrom("request_keys").where("key_hash", "=", request.keyHash)
    .selectAll().execute();
  const isFromSender = (row: RequestKeyTable): boolean => {
    if (row.credential_hash === request.credentialHash) return true;
    if (row.answer === null) return row.sender_hash === request.senderHash;
    if (learner !== undefined) return row.learner_id === learner.id;
    // After a sign-out or a deletion, the browser has only the receipt left.
    return row.learner_id === null && row.credential_hash === receipt?.credentialHash;
  };
  return rows.find(isFromSender);
}

/** Records that a request runs. Of several concurrent calls on any process, one gets true. */
export async function claimKey(
  db: Database,
  request: KeyedRequest,
  sender: Learner | undefined,
): Promise<boolean> {
  const row = {
    key_hash: request.keyHash,
    credential_hash: request.credentialHash,
    sender_hash: request.senderHash,
    content_hash: request.contentHash,
    has_account: Number(sender?.hasAccount === true),
    bytes: ROW_BYTES,
    running_until_ms: Date.now() + CLAIM_MS,
    expires_ms: Date.now() + request.lifetimeMs,
  };
  const inserted = await commitWithoutSync(
    db,
    (connection) =>
      connection.insertInto("request_keys").values(row)
        .onConflict((conflict) => conflict.doNothing()).returning("key_hash").executeTakeFirst(),
  );
  return inserted !== undefined;
}

export async function updateKey(
  db: Database,
  id: RowId,
  values: Partial<RequestKeyTable>,
): Promise<void> {
  await commitWithoutSync(
    db,
    (connection) => connection.updateTable("request_keys").set(values).where(hasId(id)).execute(),
  );
}

/** Forgets a request, so that its key can be used again. */
export async function deleteKey(db: Database, id: RowId): Promise<void> {
  await commitWithoutSync(
    db,
    (connection) => connection.deleteFrom("request_keys").where(hasId(id)).execute(),
  );
}

/** Like `deleteKey`, but spares a newer request that has claimed the key since the row was read. */
export async function deleteOutdatedKey(db: Database, row: RequestKeyTable): Promise<void> {
  const id = { keyHash: row.key_hash, credentialHash: row.credential_hash };
  await commitWithoutSync(db, (connection) =>
    connection.deleteFrom("request_keys").where(hasId(id))
      .where("expires_ms", "=", row.expires_ms).execute());
}

function hasId({ keyHash, credentialHash }: RowId) {
  return (filter: ExpressionBuilder<Schema, "request_keys">) =>
    filter.and({ key_hash: keyHash, credential_hash: credentialHash });
}
