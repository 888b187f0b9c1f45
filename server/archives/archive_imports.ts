import { sha256 } from "@/files/hash_files.ts";
import { isPostgres } from "@/server/db/in_transaction.ts";
import type { Database } from "@/server/db/schema.ts";
import { findStorageFault } from "@/server/db/storage_fault.ts";
import { messageOfError, statusOfError } from "@/server/http/describe_error.ts";
import { type ArchiveFile, saveArchiveFile } from "./archive_file.ts";
import { importCohortArchive } from "./import_cohort_archive.ts";
import {
  abandonImport,
  findImportedCohort,
  type ImportedCohort,
  type ImportIdentity,
  listUnfinishedImports,
} from "./imported_cohorts.ts";
import { type LearnerDeleter, removeAbandonedImports } from "./remove_abandoned_imports.ts";

export interface ArchiveServices {
  readonly archiveImports: ArchiveImports;
}

export interface ArchiveImportOptions {
  readonly db: Database;
  readonly dataDir: string;
  readonly deleteLearner: LearnerDeleter;
  readonly log: (line: Record<string, unknown>) => void;
}

export interface StartedImport {
  /** Identifies the file: see `ArchiveImports.status`. */
  readonly fileHash: string;
  /** True if this process was importing the same file for the instructor. */
  readonly isRunningAlready: boolean;
  /** Resolves when the import has ended, even by failing: true if this upload made a cohort. */
  readonly ended: Promise<boolean>;
}

export type ImportStatus =
  | { readonly state: "running"; readonly percent: number }
  | { readonly state: "done"; readonly cohortId: string; readonly cohortName: string }
  | { readonly state: "failed"; readonly message: string; readonly httpStatus: number };

const INTERRUPTED: ImportStatus = {
  state: "failed",
  message: "The import did not finish, and no class was made. Import the file again.",
  httpStatus: 404,
};

/** Time after which an import that makes no progress is taken for interrupted. */
const STALLED_MS = 60_000;

/** Starts removing what interrupted imports have left behind, and returns the service. */
export async function openArchiveServices(options: ArchiveImportOptions): Promise<ArchiveServices> {
  const archiveImports = new ArchiveImports(options);
  const unfinished = await listUnfinishedImports(options.db).catch((error) => {
    // The site starts even if the database has just gone away. The next start removes them.
    if (findStorageFault(error) === undefined) throw error;
    return [];
  });
  if (unfinished.length > 0) {
    // Other processes may share a PostgreSQL database, and be running these imports.
    const delayMs = isPostgres(options.db) ? STALLED_MS : 0;
    Deno.unrefTimer(setTimeout(() => archiveImports.removeStalled(unfinished), delayMs));
  }
  return { archiveImports };
}

/** Imports archives in the background, so that no request has to last as long as an import. */
export class ArchiveImports {
  readonly #options: ArchiveImportOptions;
  /** The imports that this process is running, by key. */
  readonly #running = new Map<string, Promise<boolean>>();
  /** The latest failure of each instructor. */
  readonly #failures = new Map<string, { readonly key: string; readonly status: ImportStatus }>();

  constructor(options: ArchiveImportOptions) {
    this.#options = options;
  }

  /**
   * Receives an archive, and starts importing it. An instructor gets one cohort from a file, however
   * often they upload it.
   *
   * @throws RequestError if the upload does not start like an archive.
   */
  async start(upload: AsyncIterable<Uint8Array>, actorId: string): Promise<StartedImport> {
    const file = await saveArchiveFile(upload, this.#options.dataDir);
    const key = await createImportKey(file.sha256, actorId);
    const earlier = this.#running.get(key);
    if (earlier !== undefined) {
      file.close();
      return { fileHash: file.sha256, isRunningAlready: true, ended: earlier.then(() => false) };
    }
    this.#failures.delete(actorId);
    const ended = this.#run(file, { key, actorId }).finally(() => this.#running.delete(key));
    this.#running.set(key, ended);
    return { fileHash: file.sha256, isRunningAlready: false, ended };
  }

  /** Returns the status of an instructor's import of a file, even if another process runs it. */
  async status(fileHash: string, actorId: string): Promise<ImportStatus> {
    const key = await createImportKey(fileHash, actorId);
    const wasRunning = this.#running.has(key);
    const cohort = await findImportedCohort(this.#options.db, key);
    if (cohort?.import_percent === null) {
      return { state: "done", cohortId: cohort.id, cohortName: cohort.name };
    }
    const failure = this.#failures.get(actorId);
    if (failure?.key === key) return failure.status;
    if (cohort === undefined && !wasRunning) return INTERRUPTED;
    return { state: "running", percent: cohort?.import_percent ?? 0 };
  }

  /** Removes those of the given imports that have made no progress since they were listed. */
  async removeStalled(imports: readonly ImportedCohort[]): Promise<void> {
    const { db, deleteLearner } = this.#options;
    try {
      for (const { id, import_percent } of imports) await abandonImport(db, id, import_percent!);
      await removeAbandonedImports(db, deleteLearner);
    } catch (error) {
      this.#logError(error);
    }
  }

  async #run(file: ArchiveFile, identity: ImportIdentity): Promise<boolean> {
    const { db, deleteLearner } = this.#options;
    try {
      return await importCohortArchive(db, file, identity);
    } catch (error) {
      const httpStatus = statusOfError(error);
      if (httpStatus >= 500) this.#logError(error);
      const message = messageOfError(error, httpStatus);
      const status = { state: "failed", message, httpStatus } as const;
      this.#failures.set(identity.actorId, { key: identity.key, status });
      return false;
    } finally {
      file.close();
      await removeAbandonedImports(db, deleteLearner).catch((error) => this.#logError(error));
    }
  }

  #logError(error: unknown): void {
    this.#options.log({ level: "error", event: "import-failed", error: String(error) });
  }
}

function createImportKey(fileHash: string, actorId: string): Promise<string> {
  return sha256(`${actorId} ${fileHash}`);
}
