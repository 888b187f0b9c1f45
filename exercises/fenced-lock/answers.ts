import type { Data, NodeId } from "@/engine/mod.ts";
import type { Granted, StorageAnswer } from "./api.ts";

export const LOCK_SERVICE_ID = "n1";
export const STORAGE_ID = "n2";

/**
 * Reads a message from the lock service or the storage. Returns undefined if it does not have the
 * format in `api.ts`.
 */
export function readAnswer(from: NodeId, message: Data): Granted | StorageAnswer | undefined {
  const { type, token, lines } = Object(message) as Record<string, unknown>;
  if (typeof token !== "number" || !(token > 0)) return;
  if (from === LOCK_SERVICE_ID) return type === "granted" ? { type, token } : undefined;
  if (from !== STORAGE_ID) return;
  if (type === "written" || type === "refused") return { type, token };
  const isFile = Array.isArray(lines) && lines.every((line) => typeof line === "string");
  return type === "content" && isFile ? { type, token, lines } : undefined;
}
