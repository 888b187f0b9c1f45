import { sha256 } from "@/files/hash_files.ts";
import type { Stage } from "@/lib/stages/stage.ts";
import type { Database } from "@/server/db/schema.ts";
import { readExercise } from "@/server/exercises/exercises.ts";
import { readStages } from "@/server/exercises/read_stages.ts";
import { isUntouchedCarry } from "../carried_programs.ts";
import type { Grader } from "../grader/grader.ts";
import { isCrash, releaseBackgroundJob, releaseIfRejected } from "../queue/background_jobs.ts";
import { countUngradedSubmissions } from "../queue/queue.ts";
import type { ExerciseFamilies } from "./families.ts";
import { isStarter } from "./is_starter.ts";
import {
  findNaming,
  leaseNamingJob,
  type Naming,
  type NamingJob,
  requeueOutdated,
  storeNaming,
} from "./naming_queue.ts";
import type { SignatureJob } from "./mistake_namer.ts";

/** Longer than the sandbox lets a job run, so the lease needs no renewal. */
const LEASE_MS = 6 * 60_000;
/** Number of crashes after which a program stays without a name. */
const CRASHES_MAX = 2;

type Families = Pick<ExerciseFamilies, "version" | "families">;

export interface NamingOptions {
  readonly db: Database;
  readonly grader: Pick<Grader, "slugs" | "nameMistake" | "findStage">;
  readonly root: string;
  readonly readFamilies: (slug: string) => Promise<Families | undefined>;
  readonly log: (line: Record<string, unknown>) => void;
}

/** Finds the mistake and the stage of each failed program. */
export class NamingWorker {
  readonly #options: NamingOptions;
  readonly #workerId = crypto.randomUUID();
  /** Each exercise's families and stages, once the outdated names are queued. */
  readonly #catalogs = new Map<string, Families & { readonly stages: readonly Stage[] }>();

  constructor(options: NamingOptions) {
    this.#options = options;
  }

  /** Names one program, unless the fast lane has work. Returns whether to go on at once. */
  async nameNext(nowMs: number): Promise<boolean> {
    const { db, grader } = this.#options;
    if (await countUngradedSubmissions(db, grader.slugs, { skipsSlow: true }) > 0) return false;
    await this.#loadCatalogs();
    const lease = { workerId: this.#workerId, nowMs, untilMs: nowMs + LEASE_MS };
    const job = await leaseNamingJob(db, lease, grader.slugs);
    if (job === undefined) return false;
    const { version } = this.#catalogs.get(job.slug)!;
    const unnamed = { family: null, does: null, stage: null, is_starter: 0, version };
    const known = await findNaming(db, job, version);
    if (known === undefined && job.deaths < CRASHES_MAX) return await this.#run(job);
    await storeNaming(db, job, known ?? unnamed);
    return true;
  }

  /**
   * Queues outdated names only once. During an upgrade, processes of two versions would otherwise
   * keep undoing each other's work.
   */
  async #loadCatalogs(): Promise<void> {
    const { db, root, grader, readFamilies } = this.#options;
    for (const slug of grader.slugs.filter((slug) => !this.#catalogs.has(slug))) {
      const { families = [], version: base = "" } = await readFamilies(slug) ?? {};
      const stages = await readStages(root, slug);
      // The sentences are stored with the names, so new words are a new version too.
      const version = await sha256(
        JSON.stringify([base, families.map(({ does }) => does), stages]),
      );
      await requeueOutdated(db, slug, version);
      this.#catalogs.set(slug, { version, families, stages });
    }
  }

  async #run(job: NamingJob): Promise<boolean> {
    const { db, log } = this.#options;
    const { submission_id: submission } = job;
    let naming: Naming;
    try {
      naming = await this.examine(job, submission);
    } catch (error) {
      const hasCrashed = isCrash(error);
      if (hasCrashed) {
        log({ level: "error", event: "not-named", submission, reason: String(error) });
      }
      await releaseBackgroundJob(db, "mistakes", job, { workerId: this.#workerId, hasCrashed });
      return false;
    }
    const stored = storeNaming(db, job, naming);
    await releaseIfRejected(stored, { db, table: "mistakes", job, workerId: this.#workerId });
    return true;
  }

  /** Finds the mistake and the stage of a program, without storing them. */
  async examine(job: SignatureJob, submissionId?: string): Promise<Naming> {
    await this.#loadCatalogs();
    const { db, root, grader } = this.#options;
    const { slug, source, language } = job;
    const { version, families, stages } = this.#catalogs.get(slug)!;
    const { continues } = await readExercise(root, slug) ?? {};
    const isUnchanged = await isStarter(root, job) ||
      submissionId !== undefined && await isUntouchedCarry(db, submissionId, continues);
    const family = isUnchanged || families.length === 0
      ? undefined
      : await grader.nameMistake(slug, source, language);
    const { id = null, does = null } = families.find(({ id }) => id === family) ?? {};
    // The verdict cannot tell the stage: it has the hidden checks, and stages have the public ones.
    const stage = stages.length === 0 ? null : await grader.findStage(job, stages) ?? null;
    return { family: id, does, stage, is_starter: Number(isUnchanged), version };
  }
}
