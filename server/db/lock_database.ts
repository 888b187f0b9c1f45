import { DatabaseSync } from "node:sqlite";
import { DATABASE_FILE } from "@/server/data_files.ts";
import { DatabaseError } from "./database_error.ts";
import { findStorageFault } from "./storage_fault.ts";

/**
 * Locks the database of a data folder for all other processes.
 *
 * @returns a function that unlocks it.
 * @throws DatabaseError if another process is using it.
 */
export function lockDatabase(dataDir: string): () => unknown {
  const path = `${dataDir}/${DATABASE_FILE}`;
  let database: DatabaseSync | undefined;
  try {
    database = new DatabaseSync(path, { timeout: 0 });
    // A process with the database open in WAL mode holds a shared lock, which the kernel releases
    // when it dies.
    database.exec("pragma locking_mode = exclusive");
    // Use a prepared statement: errors of `exec` have no code.
    database.prepare("begin exclusive").run();
    return () => database?.isOpen && database.close();
  } catch (error) {
    database?.close();
    if (findStorageFault(error) === "busy") {
      throw new DatabaseError(`A running site uses ${path}: stop it first`, { cause: error });
    }
    // The file is damaged or not a database, so no other process can use it.
    return () => {};
  }
}
